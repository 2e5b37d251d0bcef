var ur,Fe,Pi,lp,Vn,xi,Ci,Ei,vl,sr,ks,Oi,Sl,kl,xl,ap,ar={},ir=[],ip=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,fr=Array.isArray;function Cn(e,t){for(var n in t)e[n]=t[n];return e}
function Tl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Ml(e,t,n){var o,s,r,l={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:l[r]=t[r];if(arguments.length>2&&(l.children=arguments.length>3?
ur.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)l[r]===void 0&&(l[r]=e.defaultProps[r]);return rr(e,l,o,s,null)}function rr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Pi,__i:-1,__u:0};return s==null&&Fe.vnode!=null&&Fe.vnode(r),r}function dr(e){return e.children}function lr(e,t){this.props=e,this.context=t}function po(e,t){if(t==null)return e.__?po(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?po(e):null}function cp(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=Cn({},t);r.__v=t.__v+1,Fe.vnode&&Fe.vnode(r),Pl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??po(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,qi(o,r,s),t.__e=t.__=null,r.__e!=n&&Ai(r)}}function Ai(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Ai(e)}function Si(e){(!e.__d&&(e.__d=!0)&&Vn.push(e)&&!cr.__r++||xi!=Fe.debounceRendering)&&((xi=Fe.debounceRendering)||Ci)(cr)}function cr(){
try{for(var e,t=1;Vn.length;)Vn.length>t&&Vn.sort(Ei),e=Vn.shift(),t=Vn.length,cp(e)}finally{Vn.length=cr.__r=0}}function Ni(e,t,n,o,s,r,l,i,u,f,m){var $,p,b,y,x,T,A=o&&o.__k||ir,v=t.length;for(u=up(n,
t,A,u,v),$=0;$<v;$++)(b=n.__k[$])!=null&&(p=b.__i!=-1&&A[b.__i]||ar,b.__i=$,T=Pl(e,b,p,s,r,l,i,u,f,m),y=b.__e,b.ref&&p.ref!=b.ref&&(p.ref&&Cl(p.ref,null,b),m.push(b.ref,b.__c||y,b)),x==null&&y!=null&&
(x=y),4&b.__u?(u=Ri(b,u,e),p.__e&&(p.__e=null)):typeof b.type=="function"&&T!==void 0?u=T:y&&(u=y.nextSibling),b.__u&=-7);return n.__e=x,u}function up(e,t,n,o,s){var r,l,i,u,f,m=n.length,$=m,p=0;for(e.
__k=new Array(s),r=0;r<s;r++)(l=t[r])!=null&&typeof l!="boolean"&&typeof l!="function"?(typeof l=="string"||typeof l=="number"||typeof l=="bigint"||l.constructor==String?l=e.__k[r]=rr(null,l,null,null,
null):fr(l)?l=e.__k[r]=rr(dr,{children:l},null,null,null):l.constructor===void 0&&l.__b>0?l=e.__k[r]=rr(l.type,l.props,l.key,l.ref?l.ref:null,l.__v):e.__k[r]=l,u=r+p,l.__=e,l.__b=e.__b+1,i=null,(f=l.__i=
fp(l,n,u,$))!=-1&&($--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>m?p--:s<m&&p++),typeof l.type!="function"&&(l.__u|=4)):f!=u&&(f==u-1?p--:f==u+1?p++:(f>u?p--:p++,l.__u|=4))):e.__k[r]=null;
if($)for(r=0;r<m;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=po(i)),Fi(i,i));return o}function Ri(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
Ri(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=po(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function fp(e,t,n,o){var s,r,l,i=e.key,u=e.type,f=t[n],m=f!=null&&(2&f.__u)==0;if(f===null&&i==null||m&&i==f.key&&u==f.type)return n;if(o>(m?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[l=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&u==f.type)return l}return-1}function Ti(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||ip.test(t)?n:n+"px"}function or(e,t,n,o,s){var r,
l;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ti(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ti(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Oi,"$1")),l=t.toLowerCase(),t=l in e||t=="onFocusOut"||t=="onFocusIn"?l.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[ks]=o[ks]:(n[ks]=Sl,e.addEventListener(t,r?xl:
kl,r)):e.removeEventListener(t,r?xl:kl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Mi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[sr]==null)t[sr]=Sl++;else if(t[sr]<n[ks])return;return n(Fe.event?Fe.event(t):t)}}}function Pl(e,t,n,o,s,r,l,i,u,f){
var m,$,p,b,y,x,T,A,v,P,M,J,R,te,Q,ne,V=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),r=[i=t.__e=n.__e]),(m=Fe.__b)&&m(t);e:if(typeof V=="function"){$=l.length;try{if(v=t.props,
P=V.prototype&&V.prototype.render,M=(m=V.contextType)&&o[m.__c],J=m?M?M.props.value:m.__:o,n.__c?A=(p=t.__c=n.__c).__=p.__E:(P?t.__c=p=new V(v,J):(t.__c=p=new lr(v,J),p.constructor=V,p.render=pp),M&&M.
sub(p),p.state||(p.state={}),p.__n=o,b=p.__d=!0,p.__h=[],p._sb=[]),P&&p.__s==null&&(p.__s=p.state),P&&V.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=Cn({},p.__s)),Cn(p.__s,V.getDerivedStateFromProps(
v,p.__s))),y=p.props,x=p.state,p.__v=t,b)P&&V.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),P&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(P&&
V.getDerivedStateFromProps==null&&v!==y&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(v,J),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(v,p.__s,J)===!1){
t.__v!=n.__v&&(p.props=v,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(O){O&&(O.__=t)}),ir.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&l.push(p),i=po(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(v,p.__s,J),P&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(y,x,T)})}if(p.context=J,p.props=v,p.__P=e,p.__e=!1,R=Fe.__r,te=0,P)p.state=p.__s,p.__d=
!1,R&&R(t),m=p.render(p.props,p.state,p.context),ir.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,R&&R(t),m=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++te<25);p.state=p.__s,p.
getChildContext!=null&&(o=Cn(Cn({},o),p.getChildContext())),P&&!b&&p.getSnapshotBeforeUpdate!=null&&(T=p.getSnapshotBeforeUpdate(y,x)),Q=m!=null&&m.type===dr&&m.key==null?Di(m.props.children):m,i=Ni(e,
fr(Q)?Q:[Q],t,n,o,s,r,l,i,u,f),p.base=t.__e,t.__u&=-161,p.__h.length&&l.push(p),A&&(p.__E=p.__=null)}catch(O){if(l.length=$,t.__v=null,u||r!=null){if(O.then){for(t.__u|=u?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(ne=r.length;ne--;)Tl(r[ne])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),O.then||Li(t),Fe.__e(O,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=dp(n.__e,t,n,o,s,r,l,u,f);return(m=Fe.diffed)&&m(t),128&t.__u?void 0:i}function Li(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Li))}function qi(e,t,n){for(var o=0;o<
n.length;o++)Cl(n[o],n[++o],n[++o]);Fe.__c&&Fe.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Fe.__e(r,s.__v)}})}function Di(e){return typeof e!="object"||e==
null||e.__b>0?e:fr(e)?e.map(Di):e.constructor!==void 0?null:Cn({},e)}function dp(e,t,n,o,s,r,l,i,u){var f,m,$,p,b,y,x,T=n.props||ar,A=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!v&&(v?b.localName==v:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(A);e=document.createElementNS(s,v,A.is&&A),i&&(Fe.__m&&Fe.__m(t,r),i=!1),r=null}if(v==null)T===A||i&&e.data==A||(e.data=A);else{if(r=v=="textarea"&&
A.defaultValue!=null?null:r&&ur.call(e.childNodes),!i&&r!=null)for(T={},f=0;f<e.attributes.length;f++)T[(b=e.attributes[f]).name]=b.value;for(f in T)b=T[f],f=="dangerouslySetInnerHTML"?$=b:f=="childre\
n"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"defaultChecked"in A||or(e,f,null,b,s);for(f in A)b=A[f],f=="children"?p=b:f=="dangerouslySetInnerHTML"?m=b:f=="value"?y=b:f=="checked"?x=b:i&&
typeof b!="function"||T[f]===b||or(e,f,b,T[f],s);if(m)i||$&&(m.__html==$.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[];else if($&&(e.innerHTML=""),Ni(t.type=="template"?e.content:e,fr(
p)?p:[p],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,l,r?r[0]:n.__k&&po(n,0),i,u),r!=null)for(f=r.length;f--;)Tl(r[f]);i&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=T[f])&&or(e,f,y,T[f],s),f="checked",x!=null&&x!=e[f]&&or(e,f,x,T[f],s))}return e}function Cl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){Fe.__e(s,n)}}function Fi(e,t,n){var o,s;if(Fe.unmount&&Fe.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Cl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){Fe.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Fi(o[s],t,n||typeof e.type!="function");n||
Tl(e.__e),e.__c=e.__=e.__e=void 0}function pp(e,t,n){return this.constructor(e,n)}function Ii(e,t,n){var o,s,r,l;t==document&&(t=document.documentElement),Fe.__&&Fe.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],l=[],Pl(t,e=(!o&&n||t).__k=Ml(dr,null,[e]),s||ar,ar,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?ur.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,l),qi(r,e,l),e.props.
children=null}ur=ir.slice,Fe={__e:function(e,t,n,o){for(var s,r,l;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),l=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),l=s.__d),l)return s.__E=s}catch(i){e=i}throw e}},Pi=0,lp=function(e){return e!=null&&e.constructor===void 0},lr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Cn({},this.state),typeof e=="function"&&(e=e(Cn({},n),this.props)),e&&Cn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Si(this))},lr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Si(this))},lr.prototype.render=dr,Vn=[],Ci=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Ei=function(e,t){return e.__v.
__b-t.__v.__b},cr.__r=0,vl=Math.random().toString(8),sr="__d"+vl,ks="__a"+vl,Oi=/(PointerCapture)$|Capture$/i,Sl=0,kl=Mi(!1),xl=Mi(!0),ap=0;var mo,Je,El,ji,mr=0,Ji=[],tt=Fe,Hi=tt.__b,Bi=tt.__r,Wi=tt.diffed,zi=tt.__c,Vi=tt.unmount,Ui=tt.__;function xs(e,t){tt.__h&&tt.__h(Je,e,mr||t),mr=0;var n=Je.__H||(Je.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function z(e){return mr=1,mp(Ki,e)}function mp(e,t,n){var o=xs(mo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Ki(void 0,t),function(i){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,i);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Je,!Je.__f)){var s=function(i,u,f){if(!o.__c.__H)return!0;var m=!1,$=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){m=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&($=!0)}}),r){var p=r.call(this,i,u,f);return m?p||$:p}return!m||$};Je.__f=!0;var r=Je.shouldComponentUpdate,l=Je.componentWillUpdate;Je.componentWillUpdate=function(i,u,f){
if(this.__e){var m=r;r=void 0,s(i,u,f),r=m}l&&l.call(this,i,u,f)},Je.shouldComponentUpdate=s}return o.__N||o.__}function Tt(e,t){var n=xs(mo++,3);!tt.__s&&Al(n.__H,t)&&(n.__=e,n.u=t,Je.__H.__h.push(n))}
function Ie(e,t){var n=xs(mo++,4);!tt.__s&&Al(n.__H,t)&&(n.__=e,n.u=t,Je.__h.push(n))}function he(e){return mr=5,bt(function(){return{current:e}},[])}function bt(e,t){var n=xs(mo++,7);return Al(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Qi(e){var t=xs(mo++,10),n=z();return t.__=e,Je.componentDidCatch||(Je.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function hp(){for(var e;e=Ji.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(pr),t.__h.some(Ol),t.__h=[]}catch(n){t.__h=[],tt.__e(n,e.__v)}}}tt.__b=function(e){Je=null,Hi&&Hi(e)},tt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Ui&&Ui(e,t)},tt.__r=function(e){Bi&&Bi(e),mo=0;var t=(Je=e.__c).__H;t&&(El===Je?(t.__h=[],Je.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(pr),t.__h.some(Ol),t.__h=[],mo=0)),El=Je},tt.diffed=function(e){Wi&&Wi(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Ji.push(t)!==1&&ji===tt.requestAnimationFrame||((ji=tt.requestAnimationFrame)||
$p)(hp)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),El=Je=null},tt.__c=function(e,t){t.some(function(n){try{n.__h.some(pr),n.__h=n.__h.filter(function(o){return!o.__||Ol(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],tt.__e(o,n.__v)}}),zi&&zi(e,t)},tt.unmount=function(e){Vi&&Vi(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{pr(o)}catch(s){t=s}}),n.__H=void 0,t&&
tt.__e(t,n.__v))};var Gi=typeof requestAnimationFrame=="function";function $p(e){var t,n=function(){clearTimeout(o),Gi&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Gi&&(t=requestAnimationFrame(
n))}function pr(e){var t=Je,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Je=t}function Ol(e){var t=Je;e.__c=e.__(),Je=t}function Al(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Ki(e,t){return typeof t=="function"?t(e):t}var Yi=new URL("../../api/v1/",import.meta.url),Nl=`pogod ${Yi.pathname}`,gp=1e4,ho=new EventTarget,We={name:"",role:"",session:!1,tokens:!1},En=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function nt(e){return e instanceof En?e:new En(0,String(e))}function $r(){return We.role==="read"||ot()}function ot(){return We.role==="operate"||We.role==="admin"}function be(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ue(...e){return e.map(encodeURIComponent).join(
"/")}function kn(e,t){let n=AbortSignal.timeout(gp);return Rl("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Ee(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Rl(
e,t,o)}catch(s){if(nt(s).status!==419)throw s;return await Dl(),Rl(e,t,o)}}function Uo(){ho.dispatchEvent(new Event("change"))}async function Rl(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new En(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Ll();s&&o.set("Authorization",`Bearer ${s}`),e!=="GET"&&(o.set("Content-Type","application/json"),We.
csrf_token&&o.set("X-CSRF-TOKEN",We.csrf_token));let r;try{r=await fetch(new URL(t,Yi),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try again.";
throw new En(0,`The node does not answer.${u}`)}let l=await r.json().catch(()=>{});if(r.ok&&(l!==void 0||r.status===204))return l;[401,403].includes(r.status)&&t!=="session"&&ho.dispatchEvent(new Event(
"refused"));let i=l?.detail??l?.message??`The answer (${r.status}) is not one of pogod's.`;throw new En(r.status,i,l?.count)}var hr="";function Ll(){try{return localStorage.getItem(Nl)??hr}catch{return hr}}
function ql(e){hr="";try{e?localStorage.setItem(Nl,e):localStorage.removeItem(Nl)}catch{hr=e}}async function Dl(){let e=Ll();try{We=await kn("session")}catch(t){if(nt(t).status!==401||!e)throw t;Ll()===
e&&ql(""),We=await kn("session")}return We}async function Zi(e){let t=await Ee("POST","session",e);ql(t.secret)}async function Xi(){try{await Ee("DELETE","session")}finally{ql("")}}function E(e,t={}){return be(`#/${e}`,t)}function xt({queue:e,id:t}){return E("job",{queue:e,id:t})}function Fl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function _e(e){let{view:t,params:n}=Fl();return E(t,{...n,...e})}function Go(e){location.hash=e}function $o(e){location.replace(e)}function ec(){let[e,t]=z(Fl);return Tt(
()=>{let n=()=>t(Fl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Ss(e){let t;return()=>t??=e()}var bp=Ss(()=>new Intl.NumberFormat("en")),_p=Ss(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),tc=Ss(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),wp=Ss(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),yp=Ss(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),ke="\u2013",N=e=>bp().format(e),On=e=>_p().format(e);function _t(e){return e===null?ke:e>0&&e<.01?"<0.01":e>=100?N(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function Y(e,t,n=`${t}s`){return`${N(e)} ${e===1?t:n}`}function Wt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${_t(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Ts(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Te(e){return e===null?ke:e<.001?"<1 ms":e<.9995?`${_t(Math.round(e*1e4)/10)} ms`:e<59.95?`${_t(Math.round(e*10)/
10)} s`:rt(Math.round(e))}function rt(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,l)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${l}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Il=0;function nc(e){let t=Date.parse(e)-Date.now();Math.abs(t-Il)>3e3&&(Il=t)}var un=()=>(Date.now()+Il)/1e3,Z=e=>Date.parse(e)/
1e3,zt=e=>rt(un()-Z(e));function gr(e){let t=un()-Z(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${rt(t).split(" ",2).join(" ")} ago`:`in ${rt(t>-60?-t:Math.floor(-t/60)*60)}`}var br=()=>tc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Qe=e=>tc().format(e*1e3),Ms=e=>wp().format(e*1e3),oc=e=>yp().format(e*1e3);function fe(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function fn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function sc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var An={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var vp=1e4,kp=350,jl=!1,Hl=0,Ps=()=>history.state??{};function _r(e){history.replaceState({...Ps(),...e},"")}function rc(e,t){let n=he(null),o=he(t);return Ie(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ps().top===void 0?void 0:xp(Ps())),[e]),n}function xp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
l),s=setTimeout(r,vp);function r(){jl=!1,clearTimeout(s),o.disconnect(),n.abort()}function l(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&r()}jl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Sp({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&_r({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Tp(){clearTimeout(Hl),jl||(Hl=setTimeout(()=>_r({top:scrollY,link:void 0}),
kp))}history.scrollRestoration="manual";addEventListener("click",Sp);addEventListener("scroll",Tp,{passive:!0});addEventListener("popstate",()=>clearTimeout(Hl));var Oe=2e3,Ne=5e3,et=15e3;function Bl(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(i||!document.hidden)&&await e(u,i),u.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),l=()=>document.hidden||s(!1);return ho.addEventListener("change",r),document.addEventListener("visibilitychange",l),s(!0),()=>{clearTimeout(o),n.abort(),ho.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",l)}}var Mp=0;function Wl(e){Ie(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Mp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function G(e,t){let[n,o]=z({});return Wl(e!==""&&n.path!==e),Ie(()=>{if(e)return Bl(async s=>{try{let r=await kn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let l=nt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:l}))}},t)},[e,t]),e?n:{}}function lc(){let[,e]=z(0);Ie(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Jo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var ic=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var l=t[r++],i=t[r]?(t[0]|=l?1:2,n[t[r++]]):t[++r];l===3?o[0]=i:l===4?o[1]=Object.assign(o[1]||{},i):l===5?(o[1]=o[1]||{})[t[++r]]=i:l===
6?o[1][t[++r]]+=i+"":l?(s=e.apply(i,ic(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},ac=new Map;function cc(e){var t=ac.get(this);return t||(t=new Map,ac.set(this,t)),
(t=ic(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,l="",i="",u=[0],f=function(p){r===1&&(p||(l=l.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,p,l):r===3&&(p||l)?(u.push(3,p,l),r=2):r===2&&l===
"..."&&p?u.push(4,p,0):r===2&&l&&!p?u.push(5,0,!0,l):r>=5&&((l||!p&&r===5)&&(u.push(r,0,l,s),r=6),p&&(u.push(r,p,0,s),r=6)),l=""},m=0;m<n.length;m++){m&&(r===1&&f(),f(m));for(var $=0;$<n[m].length;$++)
o=n[m][$],r===1?o==="<"?(f(),u=[u],r=3):l+=o:r===4?l==="--"&&o===">"?(r=1,l=""):l=o+l[0]:i?o===i?i="":l+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=l,l=""):o==="/"&&(r<5||n[m][$+1]===
">")?(f(),r===3&&(u=u[0]),r=u,(u=u[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):l+=o),r===3&&l==="!--"&&(r=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var a=cc.bind(Ml);var Pp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function qt({name:e}){return a`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Pp[e]} /></svg>`}var wr=()=>{},uc=()=>{};function go(e){uc({content:e})}function zl(e){wr(e)}function fc(){let[e,t]=z(void 0),[n,o]=z(void 0),s=he(null);[wr,uc]=[t,o],Tt(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Ie(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),a`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&a`<div class="message ${e.bad?"bad":""}">
				<${qt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&a`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${qt} name="close" />
				</button>
			</div>`}
		</div>`}function wt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[l,i]=z(!1);if(!ot())return null;async function u(){if(!l){i(!0);try{wr(await n())}catch(m){wr({text:fe(nt(m).message),bad:!0})}i(
!1),Uo()}}let f=m=>a`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),u())}>${e}</button>
		</div>`;return a`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${l} onClick=${o?()=>go(f):u}>
		${r??e}
	</button>`}function Cs({kind:e,name:t,paused:n,style:o}){return a`<${wt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Ee("POST",ue(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Tt(()=>{document.title=`${e} \xB7 ${We.application?.name??"pogod"}`},[e]),a`<header class="heading">
		<div class="title">
			${t&&a`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function I({title:e,aside:t,children:n}){return a`<section class="card">
		${e&&a`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function we({label:e,value:t,note:n,href:o,tone:s}){return a`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function Re({tone:e="calm",children:t}){return a`<span class="badge ${e}">${t}</span>`}function re({title:e,children:t}){return a`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function ae({
tone:e,children:t}){return a`<div class="callout ${e}"><${qt} name=${e} /><div>${t}</div></div>`}function ie({of:e}){return e.problem?a`<${ae} tone="bad">${fe(e.problem.message)}<//>`:a`<div class="loading"></div>`}
function Ae({at:e}){return e?a`<time datetime=${e} title=${Qe(Z(e))}>${gr(e)}</time>`:ke}function tn({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return a`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function dc({tags:e}){return e.map(t=>a`<a class="tag" href=${E("jobs",{tag:t})}>${t}</a>`)}function Nn({n:e,href:t,label:n,tone:o}){return e===0?a`<span class="faint">0</span>`:
a`<a class="count ${o??""}" href=${t} aria-label="${N(e)} ${n}">${N(e)}</a>`}function dn({rows:e}){let t=e.filter(([,n])=>n||n===0);return a`<dl class="facts">${t.map(([n,o])=>a`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function yr({label:e,children:t}){return a`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Un({label:e,options:t,param:n,value:o}){return a`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>a`
			<a href=${_e({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Dt({label:e,param:t="match",value:n=""}){let[o,s]=z(n),r=he(0);Tt(()=>s(i=>i.trim()===n?i:n),[n]),Tt(()=>()=>clearTimeout(r.current),[]);function l({currentTarget:{value:i}}){s(i),clearTimeout(
r.current),r.current=setTimeout(()=>$o(_e({[t]:i.trim(),from:""})),150)}return a`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${l} />`}function Qo(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function bo(e){try{return e(localStorage)??null}catch{return null}}var Ul=new URL("icon.svg",import.meta.url).href;function pc({entry:e,overview:t,away:n,onSignOut:o}){let s=he(null);Ie(()=>{let m=s.current?.querySelector("[aria-current]");s.current?.scrollTo((m?.offsetLeft??
0)-100,0)},[e]);let r=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedule\
s","Schedules",t?.schedules.failing_total,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:l}=We,i=r.filter(([
m])=>m!=="batches"||We.batches),u=We.name==="anyone"?t?.node.mode:We.name,f=()=>Xi().then(o,o);return a`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${E("")}>
			<img src=${Ul} alt="" width="24" height="24" />
			<span>${l?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${i.map(([m,$,p,b])=>a`<li>
				<a href=${E(m)} aria-current=${m===e?"page":void 0}>
					<${qt} name=${m||"overview"} />
					${$}
					${!!p&&a`<span class="wrong">${On(p)}<span class="unseen"> ${b}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&a`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${We.role==="read"&&" \xB7 read only"}</p>
				${l&&/^https?:/.test(l.url)&&a`
					<p><a href=${l.url}>To the application</a></p>
				`}
			</div>
			${We.session&&a`<button class="link" onClick=${f}>Sign out</button>`}
			<${Cp} />
		</div>
	</nav>`}var Vl="pogod theme",Gl=matchMedia("(prefers-color-scheme: dark)");function mc(e){document.documentElement.dataset.theme=e??(Gl.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var hc=()=>mc(
bo(e=>e.getItem(Vl)));Gl.addEventListener("change",hc);hc();function Cp(){let[,e]=z(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Gl.matches;bo(s=>o?
s.removeItem(Vl):s.setItem(Vl,t)),mc(t),e(t)}return a`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${qt} name="theme" />
	</button>`}function Ke({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter($=>$!==!1),l=he(null),i=he(new Map),u=$=>i.current.get(o($))??i.current.size,f=Jo(l.current)?[...n].sort(($,p)=>u($)-u(p)):n;i.current=
new Map(f.map(($,p)=>[o($),p]));let m=r.map($=>a`
		<th scope="col" class=${$.style} aria-sort=${$.order&&$.order===s?"descending":void 0}>
			${$.order?a`<a href=${_e({order:$.order})}>${$.title}</a>`:a`<span>${$.title}</span>`}
		</th>
	`);return a`<table aria-label=${e}>
		<thead>
			<tr>${m}</tr>
		</thead>
		<tbody ref=${l}>
			${f.map($=>a`<tr key=${o($)}>
				${r.map(p=>a`<td class=${p.style}>${p.cell($)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var ct=50;function Gn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Jn({from:e,total:t}){if(t<=ct&&e===0)return null;let n=Math.min(e+ct,t);return a`<footer>
		<span>${N(Math.min(e+1,n))} to ${N(n)} of ${N(t)}</span>
		<div class="actions">
			${e>0&&a`
				<a class="button" href=${_e({from:Math.max(e-ct,0)||""})}>Previous</a>
			`}
			${n<t&&a`<a class="button" href=${_e({from:n})}>Next</a>`}
		</div>
	</footer>`}function $c({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Ep({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await Ee("POST",ue("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&a`
		<${wt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function gc({params:e}){let t=G(We.batches?be("batches",{match:e.match,cursor:e.from}):"",Ne),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:l=>a`<div class="with-badge">
				<a class="row" href=${E("jobs",{tag:l.tag})}>${l.name||l.id}</a>
				<${Re} tone=${$c(l)[1]}>${$c(l)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:l=>a`<progress aria-label="${l.progress}% done" max="100" value=${l.progress}></progress>`},{title:"Done",style:"number w8",cell:l=>`${N(l.total-l.
pending)} of ${N(l.total)}`},{title:"Failed",style:"number w5",cell:l=>a`<${Nn} n=${l.failed} tone="bad" label="failed"
				href=${E("jobs",{state:"failed",tag:l.tag})} />`},{title:"Created",style:"number w8 small muted",cell:l=>a`<${Ae} at=${l.created_at} />`},ot()&&{title:"Actions",style:"buttons w7 small",cell:l=>a`<${Ep} batch=${l} />`}];
if(!We.batches)return a`<${de} title="Batches" />
			<${I}>
				<${re} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return a`<${de} title="Batches"><${Dt} label="Find a batch" value=${e.match} /><//>
		<${I}>
			${!n&&a`<${ie} of=${t} />`}
			${n?.length===0&&a`<${re} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&a`
				<${Ke} label="Batches" columns=${s} rows=${n}
					id=${l=>l.id} />
			`}
			${(o||e.from)&&a`<footer>
				<span></span>
				<div class="actions">
					${e.from&&a`<a class="button" href=${_e({from:""})}>Newest</a>`}
					${o&&a`<a class="button" href=${_e({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Op=[{title:"Channel",cell:({name:e})=>a`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?a`<span class="faint">${ke}</span>`:
N(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>N(e)}];function bc({params:e}){let t=G("apps",Ne),n=t.data?.apps??[],o=n.find(({id:m})=>m===e.app)??n.at(0),s=G(o?be(ue("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Ne),{channels:r,total:l=0,unanswered:i=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&a`
		<${I} title=${o.id} aside="${Y(o.connections,"connection")} · ${Y(o.channels,"channel")}">
			${!r&&a`<${ie} of=${s} />`}
			${r?.length===0&&a`<${re} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&a`
				<${Ke} label="Channels" columns=${Op} rows=${r}
					id=${m=>m.name} />
				${l>r.length&&a`<footer>
					The largest ${r.length} of ${N(l)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return a`<${de} title="Channels">
			${o&&a`<${Dt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&a`
				<${Un} label="App" param="app" value=${o?.id} options=${n.map(({id:m})=>[m,m])} />
			`}
		<//>
		${!t.data&&a`<${ie} of=${t} />`}
		${t.data&&!o&&a`<${I}>
			<${re} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&a`<${ae} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var Es=e=>e.name||e.id;function Ko(){let{data:e}=G("nodes",et*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function _c(){let e=G("nodes",Oe),t=e.data?.nodes;return a`<${de} title="Cluster" />
		${t?a`
			<${Ap} nodes=${t} />
			<div class="nodes">${t.map(n=>a`<${Rp} key=${n.id} node=${n} />`)}</div>
		`:a`<${ie} of=${e} />`}`}function Ap({nodes:e}){let t=e.filter(l=>l.voter),n=e.filter(l=>!l.up).map(Es),o=t.filter(l=>l.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return a`<${ae} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(l=>l.leader))return a`<${ae} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let r=o?`${Y(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return a`<${ae} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Jl=(e,t)=>a`<span class=${e?"bad":""}>${t}</span>`;function Np(e){return e===null?ke:Jl(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Te(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Rp({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=a`<${Re} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,l=[["Last heard",!n&&a`<${Ae} at=${e.
last_heard_at} />`],["Lag",e.lag?Y(e.lag,"entry","entries"):"none"],["Clock",n&&Np(e.clock_offset_ms)],["Round trip",n&&!e.self&&Te(e.round_trip_ms/1e3)],["Free disk",r&&Jl(r.low_space,Wt(r.disk_free_bytes))],
["Data and log",r&&`${Wt(r.file_bytes)} and ${Wt(r.log_bytes)}`],["A sync takes",r&&Jl(r.slow,r.sync_median_ms?Te(r.sync_median_ms/1e3):ke)],["Sockets",t?.hub&&N(t.hub.connections)],["Up for",t&&zt(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",a`<code>${e.id}</code>`]];return a`<${I} title=${a`${Es(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>a`<${ae} tone="warn">${fe(i)}<//>`)}
		${n&&e.error&&a`<${ae} tone="warn">${fe(e.error)}<//>`}
		<${dn} rows=${l} />
	<//>`}function wc(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Ql(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Lp=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Ql=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#l(
t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#l(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#l(t){let n=this.#a();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#a();this.#s(t);let s=this.#r(o);return this.#s(n),s}#a(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Lp.decode(this.#t.subarray(this.#e,this.#e+=t))}};var yc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",qp=new RegExp(yc,
"i"),Dp=new RegExp(`(?:${yc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),vr="\u2022\u2022\u2022\u2022\u2022\u2022",Os=e=>qp.test(e);function kr(e){
let t=Dp.exec(e);return t?e.slice(0,t.index+t[0].length)+vr:e}function As(e){return kc(e)??wc(e)??{kind:"string",text:e}}function vc(e){return kc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}function wo(e){
return e.kind==="string"?As(e.text):e}function kc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.
source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function _o(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Yo({
payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Fp=new RegExp("^(?:job|connection|queue|delay|afterCommit|midd\
leware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),xc='{"messenger":1,';function Ip(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(xc.length))?.[0],n=As(`{${t??""}\
}`),[o,s]=[_o(n,"php"),_o(n,"body")];return(o?_o(wo(o),"message"):s&&wo(s))??{kind:"string",text:""}}function xr(e){let t=e.startsWith(xc)?Ip(e):As(e);if(!t.members)return kr(t.text.slice(0,400)).slice(
0,200);let n=_o(_o(t,"data"),"command"),s=(n?(wo(n).members??[]).filter(([r])=>!Fp.test(r)):t.members).filter(([,r])=>r.text!=="null");return Sc(s,0).slice(0,200)}function Sc(e,t){return e.slice(0,8).
map(([o,s])=>Os(o)?`${o}: ${vr}`:/^\d+$/.test(o)?Kl(wo(s),t):`${o}: ${Kl(wo(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Kl(e,t){let n=l=>l.slice(l.lastIndexOf("\\")+1);if(!e.members)return kr(
e.text.slice(0,400)).slice(0,80);let[o,s]=[_o(e,"class"),_o(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Kl(s,t)}`;if(e.text)return n(e.text);let r=t<2?Sc(e.members,t+1):
"\u2026";return e.kind==="list"?`[${r}]`:`{${r}}`}var jp=10*365*86400;function Sr({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&Z(t)-Z(n)>=jp}function Yl(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Tc(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${N(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var Ns=e=>e.ended_at??e.started_at??"";function Mc(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of e.toSorted((s,r)=>Z(Ns(s))-Z(Ns(r)))){let s=Z(Ns(o)),r=t.findIndex(l=>o.ended_at?l>=s:l>s);n[r<0?t.length:r].push(o)}return n}function Vt({title:e,at:t,tone:n="calm",children:o}){return a`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&a`<span class="muted">${Qe(Z(t))} · <${Ae} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Tr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?a`by the job <a href=${xt(e)}>${n?a`<${tn} name=${n} />`:e.id}</a>`:t==="schedule"?a`by the schedule <a href=${E(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":a`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Pc=100,Hp=600;function Zo({value:e,depth:t=0}){let[n,o]=z(Pc),{members:s}=e;if(!s)return a`<${Cc} value=${e} />`;let r=t<4&&s.length<=24,l=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Pc);return a`<ul>
		${s.slice(0,n).map(([u,f])=>a`
			<${Bp} name=${u} value=${f} depth=${t} open=${r&&u!==l} />
		`)}
		${s.length>n&&a`<li>
			<button class="link" onClick=${i}>${N(s.length-n)} more</button>
		</li>`}
		${s.length===0&&a`<li class="muted">empty</li>`}
	</ul>`}function Bp({name:e,value:t,depth:n,open:o}){let s=bt(()=>wo(t),[t]),[r,l]=z(o&&(n<2||(s.members?.length??0)<=8)),[i,u]=z(!1),f=a`<bdi class="name">${e}</bdi>`;if(Os(e)&&!i&&s.text!=="null")return a`<li>
			${f} ${vr} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return a`<li>${f} <${Cc} value=${s} revealed=${i} /></li>`;let m=Y(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?a`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:a`<li>
		<details open=${r} onToggle=${p=>l(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||m}</span></summary>
			${r&&a`<${Zo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Cc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=z(!1),r=t.slice(0,Hp),l=o?t:n?r:kr(r);return a`<bdi class=${e}>${l||'""'}</bdi>
		${l!==t&&a`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Ec=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Rs=e=>Ec.get(e)?.label??e,Mr=e=>/concurrency|rate/.test(e)?`${Rs(e)} limit`:Rs(e),Qn=e=>Ec.get(e)?.cause??(e||
"a free process");function Kn({label:e,of:t,style:n,...o}){return ot()?a`<button class=${n} aria-label="${e} ${t}" onClick=${()=>go(r=>a`<${Wp} ...${o} close=${r} />`)}>${e}</button>`:null}function Wp({title:e,verb:t,act:n,
children:o,close:s}){let[r,l]=z(!1),[i,u]=z("");async function f(m){if(m.preventDefault(),r)return;let $=m.target,p=Object.fromEntries([...new FormData($)].map(([b,y])=>[b,String(y).trim()]));l(!0);try{
let b=await n(p);zl(typeof b=="string"?{text:b}:b),$.isConnected&&s()}catch(b){let y=fe(nt(b).message);$.isConnected?u(y):zl({text:y,bad:!0})}l(!1),Uo()}return a`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&a`<div role="alert"><${ae} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Rn({label:e,children:t}){return a`<label class="field"><span>${e}</span>${t}</label>`}var zp=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ls(){let[e,t]=z("900");return a`<${Rn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${zp.map(o=>a`<option value=${o}>${rt(o)}</option>`)}
		</select>
	<//>`}function Oc({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function Zl({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function l({name:i,
value:u}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,m=await Ee("POST",ue("queues",t,"signals"),Vp(e,f,u));return m.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
m.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return a`<${Kn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${l}>
		<${Rn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Rn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Vp(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new En(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Xl({steps:e,step_count:t=0}){return(e?Yl(e).length:t)>0}function Ac({job:{id:e,steps:t},retry:n,style:o}){let s=t?a`<bdi>${Tc(Yl(t))}</bdi>`:"all that it has fini\
shed";return a`<${Kn} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
			act=${r=>n(r.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">It skips ${s}. The step that failed runs again, and then the rest.</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${s}. Jobs that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Nc({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Up={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Pr({job:{state:e,stopping:t,stopped:n}}){return t||n?a`<${Re} tone="warn">${n?"Stopped":"Stopping"}<//>`:a`<${Re} tone=${Up[e]}>${An[e]}<//>`}
function Rc({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(xt(await Ee("POST",ue("queues",o,"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),l=s?"It starts from the beginning\
, and repeats what it did before it was stopped.":"It has succeeded, and will do all its work a second time. It also counts again for a batch or a chain.",i=Xl(e)?" All its steps run again, and push t\
heir jobs again. It keeps its signals.":"";return a`<${wt} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,l+i,"Cancel"]} />`}function Cr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:l,
awaits:i}=e,u=async(v="retry")=>{let P=await Ee("POST",ue("queues",s,"failed",o,v));return n?.(xt(P)),{text:"Retried as a new job.",href:n?void 0:xt(P)}},f=async()=>(await Ee("POST",ue("queues",s,"job\
s",o,"run")),{text:"The job is ready, and runs when a process is free."}),m=async()=>{let v=await Ee("DELETE",ue("queues",s,r==="failed"?"failed":"jobs",o));return v.stopping||n?.(),{text:v.stopping?"\
The job was asked to stop.":"Deleted the job."}},$=t?`job ${o}`:void 0,p=t?"small":"primary",b=r==="reserved"?"Stop":"Delete",y=r==="reserved"?"It is interrupted, and not tried again.":"This cannot be\
 undone.",x=Xl(e)?a`<${Ac} job=${e} style=${p} retry=${u} />`:a`<${wt} verb="Retry" of=${$} style=${p} act=${u} />`,T=i?.kind==="signal",A=r==="delayed"&&!(T&&t);return a`${r==="failed"&&x}
		${T&&a`<${Zl} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${p} />`}
		${A&&a`<${wt} verb="Run now" of=${$} style=${T?"":p} act=${f}
			ask=${i?Nc(i):void 0} />`}
		${!T&&!t&&Oc(e)&&a`<${Zl} job=${e} label="Send a signal…" />`}
		${r!=="completed"&&!l&&a`
			<${wt} verb=${b} of=${$} style=${t?"plain":""} act=${m}
					ask=${[`${b} job ${o}?`,y]}>
				${t?a`<${qt} name="delete" />`:void 0}
			<//>
		`}`}function Lc({job:{queue:e,id:t},take:n}){let o=ue("queues",e,"jobs",t);return a`<div class="running">
		<${Gp} path="${o}/stack" take=${n} />
		<${Yp} path="${o}/output" />
	</div>`}function Gp({path:e,take:t}){let[n,o]=z(Number(t)),[s,r]=z({request:0});Tt(()=>{if(n===0)return;let p=new AbortController;return kn(e,p.signal).then(b=>r({request:n,stack:b}),b=>p.signal.aborted||
r({request:n,problem:nt(b).message})),()=>p.abort()},[e,n]);let{stack:l,problem:i}=s,u=s.request!==n,f=i??l?.unavailable,$=a`<button class="small" aria-disabled=${u} onClick=${()=>u||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return a`<${I} title="Where it is now" aside=${$}>
		<div class="inside" aria-live="polite" aria-busy=${u}>
			${s.request===0&&a`<p class="muted">
				${u?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&a`<${ae} tone="warn">There is no stack: ${f}.<//>`}
			${l&&!f&&a`<${Jp} stack=${l} />`}
		</div>
		${l&&!f&&a`<${Qp} stack=${l} />`}
	<//>`}var qc=({file:e})=>e!==""&&!e.includes("/vendor/");function Jp({stack:{frames:e,at:t,approximate:n}}){let o=e.find(qc)??e.find(({file:r})=>r),s=o&&a`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return a`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${Ae} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Qp({stack:{frames:e,cut:t}}){return a`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>a`<li class=${qc(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&a`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&a`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Kp=8;function Yp({path:e}){let{data:t,problem:n}=G(e,Oe),o=t?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),s=he(null),r=he(!0);Ie(()=>{r.current&&s.current?.scrollTo(0,s.current.scrollHeight)},
[o]);let l=()=>{let{scrollHeight:u=0,scrollTop:f=0,clientHeight:m=0}=s.current??{};r.current=u-f-m<Kp},i=t?t.unavailable&&`No output can be shown: ${t.unavailable}`:n?.message;return a`<${I} title="Output so far"><div class="inside">
		${o?a`<pre ref=${s} onScroll=${l} tabindex="0" role="group"
				aria-label="Output so far">${o}</pre>`:a`<p class="muted">${i?fe(i):t&&"It has printed nothing yet."}</p>`}
	</div><//>`}var qs=5,Zp=100,Xp=4096;function Dc({name:e}){return a`<bdi class="step-name">${e}</bdi>`}function Ds({awaits:{kind:e,name:t}}){return a`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Dc} name=${t} />`}
function ea({job:e}){return!e.due_at||Sr(e)?"without a time-out":a`until ${Qe(Z(e.due_at))} (<${Ae} at=${e.due_at} />)`}function Fc({steps:e}){let[t,n]=z(!1),o=l=>l.map(i=>a`<${em} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*qs,r=e.slice(qs);return a`${o(e.slice(0,qs))}
		${s&&a`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${Y(r.length-qs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-qs):r)}`}function em({step:e}){let[t,n]=tm(e),o=a`<span class="muted">${t}</span> <${Dc} name=${e.name} />`;return a`<${Vt} title=${o} at=${Ns(e)} tone="${n} step">
		<p class="muted">${nm(e)}${e.sent_by&&a`, sent <${Tr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&a`<${om} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&a`<${sm} step=${e} />`}
	<//>`}function tm({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function nm({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=Te(Z(n)-Z(t)),l=!o||Z(n)<Z(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${l}`:s?`timed out after ${r}${l}`:`came after a wait of ${r}`}function om({step:{kind:e,name:t},text:n}){let[o,s]=z(!1),r=e==="signal"?"Va\
lue":"Result",l=n.length>Xp||Os(t),i=bt(()=>l&&!o?void 0:vc(n),[n,l&&!o]),u=bt(()=>l||!i?.members?Wt(new Blob([n]).size):xr(n)||"empty",[n,l]);return i&&!l&&!i.members&&n.length<=Zp?a`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Zo} value=${i} /></span>
		</p>`:a`<details class="result" onToggle=${m=>s(m.currentTarget.open)}>
		<summary>${r} <bdi>${u}</bdi></summary>
		${o&&a`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Zo} value=${i} />
		</div>`}
	</details>`}function sm({step:{pushed:e,pushed_count:t}}){return a`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>a`<a class="tag" href=${xt(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&a`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&a`<span> and ${N(t-e.length)} more</span>`}
	</p>`}var rm=65536,lm=262144,am=256;function Ic({payload:e,state:t,steps:n=[]}){return e.length>rm?et*4:n.reduce((s,r)=>s+am+(r.result?.length??0),0)<=lm?Oe:t==="ready"||t==="reserved"?Ne:et}function jc({params:{
queue:e="",id:t="",stack:n}}){let[o,s]=z(Oe),r=G(ue("queues",e,"jobs",t),o),l=Ko(),{data:i,problem:u}=r,f=bt(()=>new Blob([i?.payload??""]).size,[i?.payload]);if(i&&Ic(i)!==o&&s(Ic(i)),!i||u?.status===
404){let T=a`<${I}>
			<${re} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${E("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return a`<${de} title="Job ${t}" above=${["Jobs",E("jobs")]} />
			${u?.status===404?T:a`<${ie} of=${r} />`}`}let m=E("jobs",{queue:e,state:i.state}),$=[i.stopped?`Jobs of ${e}`:`${An[i.state]} in ${e}`,m],p=a`<${Pr} job=${i} />`,b=f>=i.payload_bytes,y=location.hash,
x=T=>{location.hash===y&&$o(T??m)};return a`<${de} title=${i.name||`Job ${i.id}`} above=${$} badge=${p}>
			<${Cr} job=${i} onGone=${x} />
			${i.state==="completed"&&b&&a`<${Rc} job=${i} onGone=${x} />`}
		<//>
		${i.id!==t&&a`<${ae} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.awaits&&a`<${ae} tone="calm"><${Ds} awaits=${i.awaits} /> <${ea} job=${i} />.<//>`}
		${i.state==="reserved"&&a`
			<${Lc} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${I} title="Time line"><${dm} job=${i} nameOf=${l} /><//>
			<div class="stack">
				<${I} title="Details"><${im} job=${i} /><//>
				<${cm} job=${i} kept=${f} />
			</div>
		</div>`}function im({job:e}){return a`<${dn} rows=${[["Id",a`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&a`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&a`<a href=${E("name",{name:e.name})}><${tn} name=${e.name} /></a>`],["Queue",a`<a href=${E("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&a`
			<a href=${E("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&a`<div class="tags"><${dc} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Yo(e)?`${e.attempts} of ${Yo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Te(e.timeout)],["Back-off",e.backoff?.map(Te).join(", ")],["Expires",e.expires_at&&a`<${Ae} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function cm({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=z(!1),r=bt(()=>As(e),[e]),l=a`${n<t?`the first ${Wt(n)} of ${Wt(t)}`:Wt(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return a`<${I} title="Payload" aside=${l}>
		${n<t&&a`<${ae} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?a`<${yr} label="Payload">${e}<//>`:a`<div class="tree"><${Zo} value=${r} /></div>`}
	<//>`}var um=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["relea\
sed",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[Hc,fm]=[
-1/0,1/0];function dm({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},l=(m,$)=>[m.id===e.original_id?Hc:Z(m.pushed_at),a`<${hm} key=${m.id} job=${e} of=${m} before=${$} />`],
i=[...ta(e.trail_omitted,"earlier job"),...n.flatMap((m,$)=>[l(m,n[$-1]),...$m(m,r)]),l(e,n.at(-1)),...pm(e,r)],u=o.filter(({kind:m,name:$})=>m!==s?.kind||$!==s.name),f=Mc(u,i.map(([m])=>m));return a`<ol class="timeline">
		${f.flatMap((m,$)=>[m[0]&&a`<${Fc} key="${m[0].kind} ${m[0].name}" steps=${m} />`,i[$]?.[1]])}
	</ol>`}function ta(e,t){return e>0?[[Hc,a`<${Vt} title="${Y(e,t)}, not kept" />`]]:[]}function pm(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),l=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),u=ta(l,"earlier attempt");for(let[f,m]of n.entries()){let $=n[f-1]?.ended_at??(l?void 0:e.pushed_at),p=m===r?{...m,reason:i?e.reason:m.reason,output:e.output||m.output}:m;u.push(
[Z(m.ended_at),a`
			<${Bc} key="${e.id} ${f}" ...${t} open=${m===r} after=${$} attempt=${p} />
		`])}return o==="failed"&&s&&u.push([Z(s),a`<${Vt} title="Given up" at=${s} tone="bad">
			${!i&&a`<${Fs} text=${e.reason} open />`}
		<//>`]),[...u,[fm,a`<${mm} job=${e} nameOf=${t.nameOf} />`]]}function mm({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:l,name:i})=>l===o.kind&&i===o.name)?.started_at,r=a`<span class="muted"><${Ds} awaits=${o} /></span>`;
return a`<${Vt} title=${r} at=${s} tone="accent">
			<p class="muted"><${ea} job=${e} /></p>
		<//>`}return n==="ready"?a`<${Vt} title="Waits for ${Qn(e.waits_for)}" tone="accent" />`:n==="delayed"?a`<${Vt} title="Due" at=${e.due_at} tone="accent" />`:n==="reserved"&&a`
		<${Vt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${zt(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
			</p>
		<//>
	`}function hm({job:e,of:{id:t,pushed_at:n},before:o}){let s=a`as job <code>${t}</code> `;if(t===e.original_id)return a`<${Vt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Tr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return a`<${Vt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function $m(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),l=ta(s,"attempt");for(let[i,u]of n.entries())l.push([Z(u.ended_at),a`
			<${Bc} key="${e.id} ${i}" ...${t} open=${!1} attempt=${u}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&l.push([Z(e.ended_at),a`<${Vt} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&a`<${Fs} text=${o} />`}
		<//>`]),l}function Bc({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?sc(e.output):void 0,{reason:l,output:i}=r?.reason?r:e,[u,f]=um.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],m=Te(Z(e.ended_at)-Z(e.started_at)),$=e.outcome==="postponed"&&", and does not count",p=$&&s.find(x=>x.started_at===e.ended_at),b=p?p.kind==="sleep"?"went to sleep":"began to wait":u,y=t&&!s.some(
x=>x.started_at)?Z(e.started_at)-Z(t):0;return a`<${Vt} title="Attempt ${e.attempt} ${b}" at=${s.length?e.ended_at:e.started_at}
			tone=${f}>
		<p class="muted">
			${y>=1&&`began ${rt(y)} later, `}ran ${m} in ${e.worker} on ${o(e.node)}${$}
		</p>
		<${Fs} text=${l} open=${n} />
		<${na} text=${i} open=${n} />
	<//>`}function Fs({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return a`${n&&a`<p class="why">${n}</p>`}
		${s&&a`<details open=${t}>
			<summary>Stack trace</summary>
			<${yr} label="Stack trace">${s}<//>
		</details>`}`}function na({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&a`<details open=${t}>
		<summary>Output</summary>
		<${yr} label="Output">${n}<//>
	</details>`}function Yn(e){let[t,n]=z(!1),o=G(e?be("jobs/reasons",e):"",t?300:Ne);return Tt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Zn({polled:e,filter:t,most:n=6}){let[o,s]=z(!1),
{reasons:r=[],complete:l=!0,other:i=0}=e.data??{},u=[{title:"Reason",cell:({key:m,label:$})=>a`<a class="row two-lines whole" title=${fn($)}
					href=${E("jobs",{state:"failed",...t,reason:m})}>
				${fn($)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:m=>a`<${Ae} at=${m.newest_at} />`},{title:"Jobs",style:"number w6",cell:m=>a`<b class="bad">${N(m.count)}</b>`}],f=r.length>n&&a`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${Y(r.length,"reason")}`}
	</button>`;return a`<${I} title="Failures by reason" aside=${l?f:"Still counting\u2026"}>
		${!e.data&&a`<${ie} of=${e} />`}
		${e.data&&r.length===0&&l&&a`<${re} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&a`
			<${Ke} label="Failures by reason" columns=${u} rows=${o?r:r.slice(0,n)}
				id=${m=>m.key} />
		`}
		${i>0&&a`<footer>And ${Y(i,"job")} with rarer reasons.</footer>`}
	<//>`}var gm=["reasons","messages","names","queues"],bm=1e3,_m=5,Wc=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function zc(e,t){for(let n of gm){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<bm)&&o.set(s,(o.get(s)??0)+r)}}function Vc({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return fn(n)}function Uc({contents:e,total:t,ofGroup:n}){let o=l=>fn(l)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return a`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${oa} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${oa} title="Names" shares=${e.names} total=${t}
			show=${l=>l||"No name"} />
		<${oa} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function oa({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((l,i)=>i[1]-l[1]).slice(0,_m),r=s.reduce((l,[,i])=>l-i,n);return a`<h3>${e}</h3>
		<ul>
			${s.map(([l,i])=>a`<li><b>${N(i)}</b> <bdi>${o(l)}</bdi></li>`)}
			${r>0&&a`<li class="muted"><b>${N(r)}</b> <span>more</span></li>`}
		</ul>`}function Er(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Gc=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(Z(e));function Jc(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Gc(e)?Qe(Z(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var wm=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Qc({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Qe(Z(t))}`,l=()=>go(i=>a`<${ym} filter=${e} close=${i} />`);return a`<div class="period">
		<div class="choice" role="group" aria-label="${Er(s)} when">
			${wm.map(([i,u])=>a`<a href=${_e({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${l}>Other times…</button>
		${n==="reload"&&a`<a href=${_e({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function sa(e=""){if(!Gc(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function ym({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),l=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Go(_e({since:l("since"),before:l("before")}))}let o=sa(new Date().toISOString());return a`<form onSubmit=${n}>
		<h2 id="question">${Er(e.state)} when?</h2>
		<${Rn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${sa(e.since)} />
		<//>
		<${Rn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${sa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Kc={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Yc={...Object.fromEntries(Object.keys(Kc).map(e=>[e,null])),state:Object.keys(An),unnamed:["1","true"]};function Or(e,t){return Object.entries(Kc).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Er(e.state)} ${o}`,value:Jc(s)};let r=An[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function ra(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Is={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},Zc={...Is,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},Xc={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},Ar={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},vm={...Ar,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:"They are interrupted, and not tried again."},km=new Map([["failed",[Is,Ar]],["delayed",[Xc,Ar]],["ready",[Ar]],["reserved",[vm]]]);function eu({filter:e,reason:t}){
return ot()?km.get(e.state)?.map(n=>{let o=()=>go(s=>a`
			<${Sm} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return a`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Xc?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function xm(e){let t={matched:0,until:"",contents:Wc(),share:0,done:0,skipped:0},[n,o]=z({phase:"counting",filter:e,...t}),s=he(!1);async function r(){let u=Object.keys(e).some(m=>m!==
"queue"&&m!=="state")?1:"",f=n;try{for(let m="",$=0;m!==null&&!s.current;){let p=await kn(be("jobs/count",{...f.filter,contents:u,cursor:m}));[m,$]=[p.next_cursor,$+p.scanned],p.contents&&zc(f.contents,
p.contents);let{since:b,before:y}=p;f={...f,filter:{...f.filter,...b&&{since:b},...y&&{before:y}},matched:f.matched+p.count,until:f.until||(p.until??""),share:$/(p.total||1)},o({...f,phase:m===null?"a\
sking":"counting"})}}catch(m){o({...f,phase:"asking",matched:0,problem:nt(m)})}}async function l(u){let f={...n,phase:"acting"},m="";try{for(;m!==null&&!s.current;){o(f);let $={...f.filter,...u.options,
until:f.until,...m&&{cursor:m}},p=await Ee("POST",u.path,$);m=p.next_cursor,f={...f,done:f.done+p.count,skipped:f.skipped+(p.skipped??0)}}}catch($){let p=nt($);f={...f,done:f.done+p.count,problem:p}}o(
{...f,phase:"ended",stopped:m!==null}),Uo()}let i=()=>void(s.current=!0);return Ie(()=>(r(),i),[]),{progress:n,act:l,halt:i}}function Sm({deed:e,filter:t,reason:n,close:o}){let[s,r]=z(e),{progress:l,act:i,
halt:u}=xm(t),{phase:f,matched:m,done:$,skipped:p,stopped:b,problem:y}=l,x=Y(m,"job"),T=f==="asking"&&m>0,A={...l.filter,queue:t.queue??"all queues"},v=Or(A,Vc(l.contents)||n),P=he(null);Ie(()=>void(f===
"acting"&&P.current?.focus()),[f]);let M={counting:"Counting\u2026",asking:m?`${s.verb} ${x}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${x}\u2026`,ended:`${s.done} ${Y($,
"job")}`}[f],J=p?", or had a unique key that is taken":"",R=$<m?`The other ${Y(m-$,"job")} had changed meanwhile${J}.`:"",te={counting:`${x} so far.`,asking:m?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${Y($,"job")} so far. It goes on while this stays open.`,ended:b?`It ended before all ${x} were done.`:R}[f];return a`<h2 id="question" aria-live="polite">${M}</h2>
		<${dn} rows=${v.map(({label:Q,value:ne})=>[Q,a`<bdi>${ne}</bdi>`])} />
		${T&&l.contents.queues.size>0&&a`
			<${Uc} contents=${l.contents} total=${m} ofGroup=${!!t.reason} />
		`}
		<p>${te}</p>
		${T&&e===Is&&a`<label class="option">
			<input type="checkbox" checked=${s===Zc}
				onChange=${()=>r(s===Is?Zc:Is)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&a`<progress aria-label="Counted" value=${l.share}></progress>`}
		${f==="acting"&&a`<progress aria-label=${s.done} value=${($+p)/m}></progress>`}
		${y&&a`<${ae} tone="bad">${fe(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?u:o}>
				${f==="acting"?"Stop here":T||f==="counting"?"Cancel":"Close"}
			</button>
			${T&&a`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${x}
			</button>`}
		</div>`}var tu=6,la=100;function nu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=z(!1),r=be(ue("queues",e,"groups"),{limit:o?la:tu}),l=G(t>0?r:"",Ne),{groups:i=[],total:u=0}=l.data??{},f=he(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let m=u>tu&&a`<span>${Y(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>la?`Show ${N(la)}`:"Show all"}
		</button>`;return a`<${I} title="Largest groups" aside=${m}>
		${t>0&&!l.data?a`<${ie} of=${l} />`:i.length===0&&a`<${re} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&a`<${Tm} queue=${e} groups=${i} />`}
	<//>`}function Tm({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>a`<div class="with-badge">
					<a class="row" href=${E("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${rt(Z(s)-un())}`:Mr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>a`<${Nn} n=${s} label="ready in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:s})=>a`<${Nn} n=${s} label="running in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"reserved"})} />`},ot()&&{title:"Actions",style:"buttons w7",cell:o=>a`<${aa} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return a`<${Ke} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function aa({queue:e,group:t,held:n,style:o}){let s=async()=>(await Ee("POST",ue("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?a`<${wt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
a`<${Kn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async l=>(await Ee("POST",ue("queues",e,"pause"),{group:t,for:Number(l.for)}),`The group ${t} is held for ${rt(Number(l.for))}\
.`)}
			title=${a`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ls} />
	<//>`}var Mm="uplot",Pm="u-hz",Cm="u-vt",Em="u-title",Om="u-wrap",Am="u-under",Nm="u-over",Rm="u-axis",ko="u-off",Lm="u-select",qm="u-cursor-x",Dm="u-cursor-y",Fm="u-cursor-pt",Im="u-legend",jm="u-live",Hm="\
u-inline",Bm="u-series",Wm="u-marker",ou="u-label",zm="u-value",Hs="width",Bs="height";var su="bottom",Xo="left",ia="right",Sa="#000",ru=Sa+"0",ca="mousemove",lu="mousedown",ua="mouseup",au="mouseenter",iu="mouseleave",cu="dblclick",Vm="resize",Um="scroll",uu="change",Dr="dppxchange",Ta="\
--",ls=typeof window<"u",ha=ls?document:null,ts=ls?window:null,Gm=ls?navigator:null,xe,Nr;function $a(){let e=devicePixelRatio;xe!=e&&(xe=e,Nr&&ba(uu,Nr,$a),Nr=matchMedia(`(min-resolution: ${xe-.001}d\
ppx) and (max-resolution: ${xe+.001}dppx)`),xo(uu,Nr,$a),ts.dispatchEvent(new CustomEvent(Dr)))}function Ut(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function ga(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function ze(e,t,n){e.style[t]=n+"px"}function pn(e,t,n,o){let s=ha.createElement(e);return t!=null&&Ut(s,t),n?.insertBefore(s,o),s}function nn(e,t){return pn("div",e,t)}var fu=new WeakMap;
function xn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",l=fu.get(e);r!=l&&(e.style.transform=r,fu.set(e,r),t<0||n<0||t>o||n>s?Ut(e,ko):ga(e,ko))}var du=new WeakMap;function pu(e,t,n){let o=t+n,s=du.
get(e);o!=s&&(du.set(e,o),e.style.background=t,e.style.borderColor=n)}var mu=new WeakMap;function hu(e,t,n,o){let s=t+""+n,r=mu.get(e);s!=r&&(mu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ma={passive:!0},Jm={...Ma,capture:!0};function xo(e,t,n,o){t.addEventListener(e,n,o?Jm:Ma)}function ba(e,t,n,o){t.removeEventListener(e,n,
Ma)}ls&&$a();function mn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Gt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Wu(e){return(n,o,s)=>{let r=-1,l=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){l=i;break}return[r,l]}}var zu=e=>e!=null,Vu=e=>e!=null&&e>0,jr=Wu(zu),Qm=Wu(Vu);function Km(e,t,n,o=0,s=!1){let r=s?Qm:jr,l=s?
Vu:zu;[t,n]=r(e,t,n);let i=e[t],u=e[t];if(t>-1)if(o==1)i=e[t],u=e[n];else if(o==-1)i=e[n],u=e[t];else for(let f=t;f<=n;f++){let m=e[f];l(m)&&(m<i?i=m:m>u&&(u=m))}return[i??Le,u??-Le]}function Hr(e,t,n,o){
let s=bu(e),r=bu(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Ln:Uu,i=s==1?Gt:on,u=r==1?on:Gt,f=i(l(ft(e))),m=u(l(ft(t))),$=ns(n,f),p=ns(n,m);return n==10&&(f<0&&($=qe($,-f)),m<0&&(p=qe(p,-m))),
o||n==2?(e=$*s,t=p*r):(e=Ku(e,$),t=Br(t,p)),[e,t]}function Pa(e,t,n,o){let s=Hr(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ca=.1,$u={mode:3,pad:Ca},zs={pad:0,soft:null,mode:0},Ym={min:zs,max:zs};
function Fr(e,t,n,o){return Wr(n)?gu(e,t,n):(zs.pad=n,zs.soft=o?0:null,zs.mode=o?3:0,gu(e,t,Ym))}function ye(e,t){return e??t}function Zm(e,t,n){for(t=ye(t,0),n=ye(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function gu(e,t,n){let o=n.min,s=n.max,r=ye(o.pad,0),l=ye(s.pad,0),i=ye(o.hard,-Le),u=ye(s.hard,Le),f=ye(o.soft,Le),m=ye(s.soft,-Le),$=ye(o.mode,0),p=ye(s.mode,0),b=t-e,y=Ln(b),x=At(ft(e),
ft(t)),T=Ln(x),A=ft(T-y);(b<1e-24||A>10)&&(b=0,(e==0||t==0)&&(b=1e-24,$==2&&f!=Le&&(r=0),p==2&&m!=-Le&&(l=0)));let v=b||x||1e3,P=Ln(v),M=ns(10,Gt(P)),J=v*(b==0?e==0?.1:1:r),R=qe(Ku(e-J,M/10),24),te=e>=
f&&($==1||$==3&&R<=f||$==2&&R>=f)?f:Le,Q=At(i,R<te&&e>=te?te:hn(te,R)),ne=v*(b==0?t==0?.1:1:l),V=qe(Br(t+ne,M/10),24),O=t<=m&&(p==1||p==3&&V>=m||p==2&&V<=m)?m:-Le,se=hn(u,V>O&&t<=O?O:At(O,V));return Q==
se&&Q==0&&(se=100),[Q,se]}var Xm=new Intl.NumberFormat(ls?Gm.language:"en-US"),Ea=e=>Xm.format(e),Jt=Math,qr=Jt.PI,ft=Jt.abs,Gt=Jt.floor,ut=Jt.round,on=Jt.ceil,hn=Jt.min,At=Jt.max,ns=Jt.pow,bu=Jt.sign,
Ln=Jt.log10,Uu=Jt.log2,eh=(e,t=1)=>Jt.sinh(e)*t,fa=(e,t=1)=>Jt.asinh(e/t),Le=1/0;function _u(e){return(Ln((e^e>>31)-(e>>31))|0)+1}function _a(e,t,n){return hn(At(e,t),n)}function Gu(e){return typeof e==
"function"}function pe(e){return Gu(e)?e:()=>e}var th=()=>{},Ju=e=>e,Qu=(e,t)=>t,nh=e=>null,wu=e=>!0,yu=(e,t)=>e==t,oh=/\.\d*?(?=9{6,}|0{6,})/gm,So=e=>{if(Zu(e)||eo.has(e))return e;let t=`${e}`,n=t.match(
oh);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${So(s)}e${r}`}return qe(e,o)};function yo(e,t){return So(qe(So(e/t))*t)}function Br(e,t){return So(on(
So(e/t))*t)}function Ku(e,t){return So(Gt(So(e/t))*t)}function qe(e,t=0){if(Zu(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ut(o)/n}var eo=new Map;function Yu(e){return((""+e).split(".")[1]||
"").length}function Us(e,t,n,o){let s=[],r=o.map(Yu);for(let l=t;l<n;l++){let i=ft(l),u=qe(ns(e,l),i);for(let f=0;f<o.length;f++){let m=e==10?+`${o[f]}e${l}`:o[f]*u,$=(l>=0?0:i)+(l>=r[f]?0:r[f]),p=e==
10?m:qe(m,$);s.push(p),eo.set(p,$)}}return s}var Vs={},Oa=[],os=[null,null],Xn=Array.isArray,Zu=Number.isInteger,sh=e=>e===void 0;function vu(e){return typeof e=="string"}function Wr(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function rh(e){return e!=null&&typeof e=="object"}var lh=Object.getPrototypeOf(Uint8Array),Xu="__proto__";function ss(e,t=Wr){let n;if(Xn(e)){let o=e.
find(s=>s!=null);if(Xn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ss(e[s],t)}else n=e.slice()}else if(e instanceof lh)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Xu&&(n[o]=ss(e[o],
t))}else n=e;return n}function lt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Xu&&(Wr(e[s])?lt(e[s],ss(o[s])):e[s]=ss(o[s]))}return e}var ah=0,ih=1,ch=2;function uh(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let l=t[o];if(l>r){for(s=l-1;s>=0&&e[s]==null;)e[s--]=null;for(s=l+1;s<n&&e[s]==null;)e[r=s++]=null}}}function fh(e,t){if(mh(e)){let l=e[0].slice();for(let i=1;i<e.length;i++)
l.push(...e[i].slice(1));return hh(l[0])||(l=ph(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],f=u.length;for(let m=0;m<f;m++)n.add(u[m])}let o=[Array.from(n).sort((l,i)=>l-i)],s=o[0].length,
r=new Map;for(let l=0;l<s;l++)r.set(o[0][l],l);for(let l=0;l<e.length;l++){let i=e[l],u=i[0];for(let f=1;f<i.length;f++){let m=i[f],$=Array(s).fill(void 0),p=t?t[l][f]:ih,b=[];for(let y=0;y<m.length;y++){
let x=m[y],T=r.get(u[y]);x===null?p!=ah&&($[T]=x,p==ch&&b.push(T)):$[T]=x}uh($,b,s),o.push($)}}return o}var dh=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function ph(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,l)=>t[r]-t[l]);let s=[];for(let r=0;r<e.length;r++){let l=e[r],i=Array(n);for(let u=0;u<n;u++)i[u]=l[o[u]];s.push(i)}return s}function mh(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function hh(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=At(1,Gt((s-o+1)/t));for(let l=e[o],i=o+r;i<=s;i+=r){let u=e[i];if(u!=null){if(u<=l)return!1;l=u}}return!0}var ef=[
"January","February","March","April","May","June","July","August","September","October","November","December"],tf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function nf(e){
return e.slice(0,3)}var $h=tf.map(nf),gh=ef.map(nf),bh={MMMM:ef,MMM:gh,WWWW:tf,WWW:$h};function js(e){return(e<10?"0":"")+e}function _h(e){return(e<10?"00":e<100?"0":"")+e}var wh={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>js(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>js(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>js(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>js(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>js(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>_h(e.getMilliseconds())};function Aa(e,t){t=t||bh;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?wh[s[1]]:s[0]);return r=>{let l="";for(let i=0;i<n.length;i++)l+=typeof n[i]=="string"?n[i]:n[i](r,t);return l}}var yh=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function vh(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==yh?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var of=e=>e%1==0,Ir=[1,2,2.5,5],kh=Us(10,-32,0,Ir),sf=Us(10,0,32,Ir),xh=sf.filter(of),vo=kh.concat(sf),Na=`
`,rf="{YYYY}",ku=Na+rf,lf="{M}/{D}",Ws=Na+lf,Rr=Ws+"/{YY}",af="{aa}",Sh="{h}:{mm}",es=Sh+af,xu=Na+es,Su=":{ss}",Me=null;function cf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,l=s*365,u=(e==1?Us(10,0,3,
Ir).filter(of):Us(10,-3,0,Ir)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),
f=[[l,rf,Me,Me,Me,Me,Me,Me,1],[s*28,"{MMM}",ku,Me,Me,Me,Me,Me,1],[s,lf,ku,Me,Me,Me,Me,Me,1],[o,"{h}"+af,Rr,Me,Ws,Me,Me,Me,1],[n,es,Rr,Me,Ws,Me,Me,Me,1],[t,Su,Rr+" "+es,Me,Ws+" "+es,Me,xu,Me,1],[e,Su+"\
.{fff}",Rr+" "+es,Me,Ws+" "+es,Me,xu,Me,1]];function m($){return(p,b,y,x,T,A)=>{let v=[],P=T>=l,M=T>=r&&T<l,J=$(y),R=qe(J*e,3),te=da(J.getFullYear(),P?0:J.getMonth(),M||P?1:J.getDate()),Q=qe(te*e,3);if(M||
P){let ne=M?T/r:0,V=P?T/l:0,O=R==Q?R:qe(da(te.getFullYear()+V,te.getMonth()+ne,1)*e,3),se=new Date(ut(O/e)),j=se.getFullYear(),X=se.getMonth();for(let U=0;O<=x;U++){let me=da(j+V*U,X+ne*U,1),W=me-$(qe(
me*e,3));O=qe((+me+W)*e,3),O<=x&&v.push(O)}}else{let ne=T>=s?s:T,V=Gt(y)-Gt(R),O=Q+V+Br(R-Q,ne);v.push(O);let se=$(O),j=se.getHours()+se.getMinutes()/n+se.getSeconds()/o,X=T/o,U=p.axes[b]._space,me=A/
U;for(;O=qe(O+T,e==1?0:3),!(O>x);)if(X>1){let W=Gt(qe(j+X,6))%24,$e=$(O).getHours()-W;$e>1&&($e=-1),O-=$e*o,j=(j+X)%24;let Pe=v[v.length-1];qe((O-Pe)/T,3)*me>=.7&&v.push(O)}else v.push(O)}return v}}return[
u,f,m]}var[Th,Mh,Ph]=cf(1),[Ch,Eh,Oh]=cf(.001);Us(2,-53,53,[1]);function Tu(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Mu(e,t){return(n,o,s,r,l)=>{let i=t.
find(y=>l>=y[0])||t[t.length-1],u,f,m,$,p,b;return o.map(y=>{let x=e(y),T=x.getFullYear(),A=x.getMonth(),v=x.getDate(),P=x.getHours(),M=x.getMinutes(),J=x.getSeconds(),R=T!=u&&i[2]||A!=f&&i[3]||v!=m&&
i[4]||P!=$&&i[5]||M!=p&&i[6]||J!=b&&i[7]||i[1];return u=T,f=A,m=v,$=P,p=M,b=J,R(x)})}}function Ah(e,t){let n=Aa(t);return(o,s,r,l,i)=>s.map(u=>n(e(u)))}function da(e,t,n){return new Date(e,t,n)}function Pu(e,t){
return t(e)}var Nh="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Cu(e,t){return(n,o,s,r)=>r==null?Ta:t(e(o))}function Rh(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Lh(e,t){return e.series[t].fill(e,t)}var qh={show:!0,live:!0,isolate:!1,mount:th,markers:{show:!0,width:2,stroke:Rh,fill:Lh,dash:"solid"},idx:null,idxs:null,values:[]};function Dh(e,t){
let n=e.cursor.points,o=nn(),s=n.size(e,t);ze(o,Hs,s),ze(o,Bs,s);let r=s/-2;ze(o,"marginLeft",r),ze(o,"marginTop",r);let l=n.width(e,t,s);return l&&ze(o,"borderWidth",l),o}function Fh(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Ih(e,t){let n=e.series[t].points;return n._stroke||n._fill}function jh(e,t){return e.series[t].points.size}var pa=[0,0];function Hh(e,t,n){return pa[0]=t,pa[1]=
n,pa}function Lr(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ma(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var Bh={show:!0,x:!0,y:!0,lock:!1,move:Hh,points:{one:!1,show:Dh,
size:jh,width:0,stroke:Ih,fill:Fh},bind:{mousedown:Lr,mouseup:Lr,click:Lr,dblclick:Lr,mousemove:ma,mouseleave:ma,mouseenter:ma},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},uf={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Ra=lt({},uf,{filter:Qu}),ff=lt({},Ra,{size:10}),df=lt({},uf,{show:!1}),La='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',pf="bold "+La,mf=1.5,Eu={show:!0,scale:"x",stroke:Sa,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pf,
side:2,grid:Ra,ticks:ff,border:df,font:La,lineGap:mf,rotate:0},Wh="Value",zh="Time",Ou={show:!0,scale:"x",auto:!1,sorted:1,min:Le,max:-Le,idxs:[]};function Vh(e,t,n,o,s){return t.map(r=>r==null?"":Ea(
r))}function Uh(e,t,n,o,s,r,l){let i=[],u=eo.get(s)||0;n=l?n:qe(Br(n,s),u);for(let f=n;f<=o;f=qe(f+s,u))i.push(Object.is(f,-0)?0:f);return i}function wa(e,t,n,o,s,r,l){let i=[],u=e.scales[e.axes[t].scale].
log,f=u==10?Ln:Uu,m=Gt(f(n));s=ns(u,m),u==10&&(s=vo[mn(s,vo)]);let $=n,p=s*u;u==10&&(p=vo[mn(p,vo)]);do i.push($),$=$+s,u==10&&!eo.has($)&&($=qe($,eo.get(s))),$>=p&&(s=$,p=s*u,u==10&&(p=vo[mn(p,vo)]));while($<=
o);return i}function Gh(e,t,n,o,s,r,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?wa(e,t,At(u,n),o,s):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?wa(e,t,At(u,-o),-n,s):[u]).reverse().map(p=>-p).concat(m,f)}var hf=/./,
Jh=/[12357]/,Qh=/[125]/,Au=/1/,ya=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Kh(e,t,n,o,s){let r=e.axes[n],l=r.scale,i=e.scales[l],u=e.valToPos,f=r.
_space,m=u(10,l),$=u(9,l)-m>=f?hf:u(7,l)-m>=f?Jh:u(5,l)-m>=f?Qh:Au;if($==Au){let p=ft(u(1,l)-m);if(p<f)return ya(t.slice().reverse(),i.distr,$,on(f/p)).reverse()}return ya(t,i.distr,$,1)}function Yh(e,t,n,o,s){
let r=e.axes[n],l=r.scale,i=r._space,u=e.valToPos,f=ft(u(1,l)-u(2,l));return f<i?ya(t.slice().reverse(),3,hf,on(i/f)).reverse():t}function Zh(e,t,n,o){return o==null?Ta:t==null?"":Ea(t)}var Nu={show:!0,
scale:"y",stroke:Sa,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pf,side:3,grid:Ra,ticks:ff,border:df,font:La,lineGap:mf,rotate:0};function Xh(e,t){let n=3+(e||1)*2;return qe(n*t,
3)}function e$(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),l=e.valToPos(s[o[1]],n,!0),i=ft(l-r),u=e.series[t],f=i/(u.points.space*xe);return o[1]-o[0]<=f}var Ru={scale:null,
auto:!0,sorted:0,min:Le,max:-Le},$f=(e,t,n,o,s)=>s,Lu={show:!0,auto:!0,sorted:0,gaps:$f,alpha:1,facets:[lt({},Ru,{scale:"x"}),lt({},Ru,{scale:"y"})]},qu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:$f,alpha:1,points:{show:e$,filter:null},values:null,min:Le,max:-Le,idxs:[],path:null,clip:null};function t$(e,t,n,o,s){return n/10}var gf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},n$=lt({},gf,{time:!1,ori:1}),Du={};function bf(e,t){let n=Du[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,l,i,u,f){for(let m=0;m<
n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,l,i,u,f)}},e!=null&&(Du[e]=n)),n}var rs=1,va=2;function To(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,l=e.scales,i=e.bbox,u=r[0],
f=o==2?r[1]:r[t],m=o==2?l[s.facets[0].scale]:l[e.series[0].scale],$=o==2?l[s.facets[1].scale]:l[s.scale],p=i.left,b=i.top,y=i.width,x=i.height,T=e.valToPosH,A=e.valToPosV;return m.ori==0?n(s,u,f,m,$,T,
A,p,b,y,x,Vr,as,Gr,wf,vf):n(s,u,f,m,$,A,T,b,p,x,y,Ur,is,Fa,yf,kf)}function qa(e,t){let n=0,o=0,s=ye(e.bands,Oa);for(let r=0;r<s.length;r++){let l=s[r];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function o$(e,t,n,o,s){let r=e.mode,l=e.series[t],i=r==2?l.facets[1].scale:l.scale,u=e.scales[i];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function qn(e,t,n,o,s,r){return To(e,t,(l,i,u,f,m,$,p,b,y,x,T)=>{let A=l.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?as:is,M,J;v==1?(M=n,J=o):(M=o,J=n);let R=A($(i[M],f,x,b)),te=A(p(u[M],m,T,y)),
Q=A($(i[J],f,x,b)),ne=A(p(r==1?m.max:m.min,m,T,y)),V=new Path2D(s);return P(V,Q,ne),P(V,R,ne),P(V,R,te),V})}function zr(e,t,n,o,s,r){let l=null;if(e.length>0){l=new Path2D;let i=t==0?Gr:Fa,u=n;for(let $=0;$<
e.length;$++){let p=e[$];if(p[1]>p[0]){let b=p[0]-u;b>0&&i(l,u,o,b,o+r),u=p[1]}}let f=n+s-u,m=10;f>0&&i(l,u,o-m/2,f,o+r+m)}return l}function s$(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Da(e,t,n,o,s,r,l){let i=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let $=f,p=f;if(s==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let b=r(e[$]),y=p==
$?b:r(e[p]),x=$-s;b=l<=0&&x>=0&&x<u?r(e[x]):b;let A=p+s;y=l>=0&&A>=0&&A<u?r(e[A]):y,y>=b&&i.push([b,y])}return i}function Fu(e){return e==0?Ju:e==1?ut:t=>yo(t,e)}function _f(e){let t=e==0?Vr:Ur,n=e==0?
(s,r,l,i,u,f)=>{s.arcTo(r,l,i,u,f)}:(s,r,l,i,u,f)=>{s.arcTo(l,r,u,i,f)},o=e==0?(s,r,l,i,u)=>{s.rect(r,l,i,u)}:(s,r,l,i,u)=>{s.rect(l,r,u,i)};return(s,r,l,i,u,f=0,m=0)=>{f==0&&m==0?o(s,r,l,i,u):(f=hn(f,
i/2,u/2),m=hn(m,i/2,u/2),t(s,r+f,l),n(s,r+i,l,r+i,l+u,f),n(s,r+i,l+u,r,l+u,m),n(s,r,l+u,r,l,m),n(s,r,l,r+i,l,f),s.closePath())}}var Vr=(e,t,n)=>{e.moveTo(t,n)},Ur=(e,t,n)=>{e.moveTo(n,t)},as=(e,t,n)=>{
e.lineTo(t,n)},is=(e,t,n)=>{e.lineTo(n,t)},Gr=_f(0),Fa=_f(1),wf=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},yf=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},vf=(e,t,n,o,s,r,l)=>{e.bezierCurveTo(t,n,o,s,r,l)},kf=(e,t,n,o,s,r,l)=>{
e.bezierCurveTo(n,t,s,o,l,r)};function xf(e){return(t,n,o,s,r)=>To(t,n,(l,i,u,f,m,$,p,b,y,x,T)=>{let{pxRound:A,points:v}=l,P,M;f.ori==0?(P=Vr,M=wf):(P=Ur,M=yf);let J=qe(v.width*xe,3),R=(v.size-v.width)/
2*xe,te=qe(R*2,3),Q=new Path2D,ne=new Path2D,{left:V,top:O,width:se,height:j}=t.bbox;Gr(ne,V-te,O-te,se+te*2,j+te*2);let X=U=>{if(u[U]!=null){let me=A($(i[U],f,x,b)),W=A(p(u[U],m,T,y));P(Q,me+R,W),M(Q,
me,W,R,0,qr*2)}};if(r)r.forEach(X);else for(let U=o;U<=s;U++)X(U);return{stroke:J>0?Q:null,fill:Q,clip:ne,flags:rs|va}})}function Sf(e){return(t,n,o,s,r,l)=>{o!=s&&(r!=o&&l!=o&&e(t,n,o),r!=s&&l!=s&&e(
t,n,s),e(t,n,l))}}var r$=Sf(as),l$=Sf(is);function Tf(e){let t=ye(e?.alignGaps,0);return(n,o,s,r)=>To(n,o,(l,i,u,f,m,$,p,b,y,x,T)=>{[s,r]=jr(u,s,r);let A=l.pxRound,v=j=>A($(j,f,x,b)),P=j=>A(p(j,m,T,y)),
M,J;f.ori==0?(M=as,J=r$):(M=is,J=l$);let R=f.dir*(f.ori==0?1:-1),te={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:rs},Q=te.stroke,ne=!1;if(r-s>=x*4){let j=H=>n.posToVal(H,f.key,!0),
X=null,U=null,me,W,Nt,Ve=v(i[R==1?s:r]),$e=v(i[s]),Pe=v(i[r]),le=j(R==1?$e+1:Pe-1);for(let H=R==1?s:r;H>=s&&H<=r;H+=R){let at=i[H],Ue=(R==1?at<le:at>le)?Ve:v(at),Se=u[H];Ue==Ve?Se!=null?(W=Se,X==null?
(M(Q,Ue,P(W)),me=X=U=W):W<X?X=W:W>U&&(U=W)):Se===null&&(ne=!0):(X!=null&&J(Q,Ve,P(X),P(U),P(me),P(W)),Se!=null?(W=Se,M(Q,Ue,P(W)),X=U=me=W):(X=U=null,Se===null&&(ne=!0)),Ve=Ue,le=j(Ve+R))}X!=null&&X!=
U&&Nt!=Ve&&J(Q,Ve,P(X),P(U),P(me),P(W))}else for(let j=R==1?s:r;j>=s&&j<=r;j+=R){let X=u[j];X===null?ne=!0:X!=null&&M(Q,v(i[j]),P(X))}let[O,se]=qa(n,o);if(l.fill!=null||O!=0){let j=te.fill=new Path2D(
Q),X=l.fillTo(n,o,l.min,l.max,O),U=P(X),me=v(i[s]),W=v(i[r]);R==-1&&([W,me]=[me,W]),M(j,W,U),M(j,me,U)}if(!l.spanGaps){let j=[];ne&&j.push(...Da(i,u,s,r,R,v,t)),te.gaps=j=l.gaps(n,o,s,r,j),te.clip=zr(
j,f.ori,b,y,x,T)}return se!=0&&(te.band=se==2?[qn(n,o,s,r,Q,-1),qn(n,o,s,r,Q,1)]:qn(n,o,s,r,Q,se)),te})}function a$(e){let t=ye(e.align,1),n=ye(e.ascDesc,!1),o=ye(e.alignGaps,0),s=ye(e.extend,!1);return(r,l,i,u)=>To(
r,l,(f,m,$,p,b,y,x,T,A,v,P)=>{[i,u]=jr($,i,u);let M=f.pxRound,{left:J,width:R}=r.bbox,te=$e=>M(y($e,p,v,T)),Q=$e=>M(x($e,b,P,A)),ne=p.ori==0?as:is,V={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,
flags:rs},O=V.stroke,se=p.dir*(p.ori==0?1:-1),j=Q($[se==1?i:u]),X=te(m[se==1?i:u]),U=X,me=X;s&&t==-1&&(me=J,ne(O,me,j)),ne(O,X,j);for(let $e=se==1?i:u;$e>=i&&$e<=u;$e+=se){let Pe=$[$e];if(Pe==null)continue;
let le=te(m[$e]),H=Q(Pe);t==1?ne(O,le,j):ne(O,U,H),ne(O,le,H),j=H,U=le}let W=U;s&&t==1&&(W=J+R,ne(O,W,j));let[Nt,Ve]=qa(r,l);if(f.fill!=null||Nt!=0){let $e=V.fill=new Path2D(O),Pe=f.fillTo(r,l,f.min,f.
max,Nt),le=Q(Pe);ne($e,W,le),ne($e,me,le)}if(!f.spanGaps){let $e=[];$e.push(...Da(m,$,i,u,se,te,o));let Pe=f.width*xe/2,le=n||t==1?Pe:-Pe,H=n||t==-1?-Pe:Pe;$e.forEach(at=>{at[0]+=le,at[1]+=H}),V.gaps=
$e=f.gaps(r,l,i,u,$e),V.clip=zr($e,p.ori,T,A,v,P)}return Ve!=0&&(V.band=Ve==2?[qn(r,l,i,u,O,-1),qn(r,l,i,u,O,1)]:qn(r,l,i,u,O,Ve)),V})}function Iu(e,t,n,o,s,r,l=Le){if(e.length>1){let i=null;for(let u=0,
f=1/0;u<e.length;u++)if(t[u]!==void 0){if(i!=null){let m=ft(e[u]-e[i]);m<f&&(f=m,l=ft(n(e[u],o,s,r)-n(e[i],o,s,r)))}i=u}}return l}function i$(e){e=e||Vs;let t=ye(e.size,[.6,Le,1]),n=e.align||0,o=e.gap||
0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=pe(s),l=1-t[0],i=ye(t[1],Le),u=ye(t[2],1),f=ye(e.disp,Vs),m=ye(e.each,b=>{}),{fill:$,stroke:p}=f;return(b,y,x,T)=>To(b,y,(A,v,P,M,J,R,te,Q,ne,V,O)=>{
let se=A.pxRound,j=n,X=o*xe,U=i*xe,me=u*xe,W,Nt;M.ori==0?[W,Nt]=r(b,y):[Nt,W]=r(b,y);let Ve=M.dir*(M.ori==0?1:-1),$e=M.ori==0?Gr:Fa,Pe=M.ori==0?m:(D,De,it,Eo,so,gn,ro)=>{m(D,De,it,so,Eo,ro,gn)},le=ye(
b.bands,Oa).find(D=>D.series[0]==y),H=le!=null?le.dir:0,at=A.fillTo(b,y,A.min,A.max,H),Mt=se(te(at,J,O,ne)),Ue,Se,sn,Ft=V,Ye=se(A.width*xe),$n=!1,Tn=null,Qt=null,In=null,Mo=null;$!=null&&(Ye==0||p!=null)&&
($n=!0,Tn=$.values(b,y,x,T),Qt=new Map,new Set(Tn).forEach(D=>{D!=null&&Qt.set(D,new Path2D)}),Ye>0&&(In=p.values(b,y,x,T),Mo=new Map,new Set(In).forEach(D=>{D!=null&&Mo.set(D,new Path2D)})));let{x0:Po,
size:hs}=f;if(Po!=null&&hs!=null){j=1,v=Po.values(b,y,x,T),Po.unit==2&&(v=v.map(it=>b.posToVal(Q+it*V,M.key,!0)));let D=hs.values(b,y,x,T);hs.unit==2?Se=D[0]*V:Se=R(D[0],M,V,Q)-R(0,M,V,Q),Ft=Iu(v,P,R,
M,V,Q,Ft),sn=Ft-Se+X}else Ft=Iu(v,P,R,M,V,Q,Ft),sn=Ft*l+X,Se=Ft-sn;sn<1&&(sn=0),Ye>=Se/2&&(Ye=0),sn<5&&(se=Ju);let Gs=sn>0,no=Ft-sn-(Gs?Ye:0);Se=se(_a(no,me,U)),Ue=(j==0?Se/2:j==Ve?0:Se)-j*Ve*((j==0?X/
2:0)+(Gs?Ye/2:0));let Pt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Co=$n?null:new Path2D,Mn=null;if(le!=null)Mn=b.data[le.series[1]];else{let{y0:D,y1:De}=f;D!=null&&De!=null&&(P=De.
values(b,y,x,T),Mn=D.values(b,y,x,T))}let oo=W*Se,oe=Nt*Se;for(let D=Ve==1?x:T;D>=x&&D<=T;D+=Ve){let De=P[D];if(De==null)continue;if(Mn!=null){let Rt=Mn[D]??0;if(De-Rt==0)continue;Mt=te(Rt,J,O,ne)}let it=M.
distr!=2||f!=null?v[D]:D,Eo=R(it,M,V,Q),so=te(ye(De,at),J,O,ne),gn=se(Eo-Ue),ro=se(At(so,Mt)),It=se(hn(so,Mt)),Kt=ro-It;if(De!=null){let Rt=De<0?oe:oo,rn=De<0?oo:oe;$n?(Ye>0&&In[D]!=null&&$e(Mo.get(In[D]),
gn,It+Gt(Ye/2),Se,At(0,Kt-Ye),Rt,rn),Tn[D]!=null&&$e(Qt.get(Tn[D]),gn,It+Gt(Ye/2),Se,At(0,Kt-Ye),Rt,rn)):$e(Co,gn,It+Gt(Ye/2),Se,At(0,Kt-Ye),Rt,rn),Pe(b,y,D,gn-Ye/2,It,Se+Ye,Kt)}}return Ye>0?Pt.stroke=
$n?Mo:Co:$n||(Pt._fill=A.width==0?A._fill:A._stroke??A._fill,Pt.width=0),Pt.fill=$n?Qt:Co,Pt})}function c$(e,t){let n=ye(t?.alignGaps,0);return(o,s,r,l)=>To(o,s,(i,u,f,m,$,p,b,y,x,T,A)=>{[r,l]=jr(f,r,
l);let v=i.pxRound,P=W=>v(p(W,m,T,y)),M=W=>v(b(W,$,A,x)),J,R,te;m.ori==0?(J=Vr,te=as,R=vf):(J=Ur,te=is,R=kf);let Q=m.dir*(m.ori==0?1:-1),ne=P(u[Q==1?r:l]),V=ne,O=[],se=[];for(let W=Q==1?r:l;W>=r&&W<=l;W+=
Q)if(f[W]!=null){let Ve=u[W],$e=P(Ve);O.push(V=$e),se.push(M(f[W]))}let j={stroke:e(O,se,J,te,R,v),fill:null,clip:null,band:null,gaps:null,flags:rs},X=j.stroke,[U,me]=qa(o,s);if(i.fill!=null||U!=0){let W=j.
fill=new Path2D(X),Nt=i.fillTo(o,s,i.min,i.max,U),Ve=M(Nt);te(W,V,Ve),te(W,ne,Ve)}if(!i.spanGaps){let W=[];W.push(...Da(u,f,r,l,Q,P,n)),j.gaps=W=i.gaps(o,s,r,l,W),j.clip=zr(W,m.ori,y,x,T,A)}return me!=
0&&(j.band=me==2?[qn(o,s,r,l,X,-1),qn(o,s,r,l,X,1)]:qn(o,s,r,l,X,me)),j})}function u$(e){return c$(f$,e)}function f$(e,t,n,o,s,r){let l=e.length;if(l<2)return null;let i=new Path2D;if(n(i,e[0],t[0]),l==
2)o(i,e[1],t[1]);else{let u=Array(l),f=Array(l-1),m=Array(l-1),$=Array(l-1);for(let p=0;p<l-1;p++)m[p]=t[p+1]-t[p],$[p]=e[p+1]-e[p],f[p]=m[p]/$[p];u[0]=f[0];for(let p=1;p<l-1;p++)f[p]===0||f[p-1]===0||
f[p-1]>0!=f[p]>0?u[p]=0:(u[p]=3*($[p-1]+$[p])/((2*$[p]+$[p-1])/f[p-1]+($[p]+2*$[p-1])/f[p]),isFinite(u[p])||(u[p]=0));u[l-1]=f[l-2];for(let p=0;p<l-1;p++)s(i,e[p]+$[p]/3,t[p]+u[p]*$[p]/3,e[p+1]-$[p]/3,
t[p+1]-u[p+1]*$[p]/3,e[p+1],t[p+1])}return i}var ka=new Set;function ju(){for(let e of ka)e.syncRect(!0)}ls&&(xo(Vm,ts,ju),xo(Um,ts,ju,!0),xo(Dr,ts,()=>{yt.pxRatio=xe}));var d$=Tf(),p$=xf();function Hu(e,t,n,o){
return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,l)=>xa(r,l,t,n))}function m$(e,t){return e.map((n,o)=>o==0?{}:lt({},t,n))}function xa(e,t,n,o){return lt({},t==0?n:o,e)}function Mf(e,t,n){
return t==null?os:[t,n]}var h$=Mf;function $$(e,t,n){return t==null?os:Fr(t,n,Ca,!0)}function Pf(e,t,n,o){return t==null?os:Hr(t,n,e.scales[o].log,!1)}var g$=Pf;function Cf(e,t,n,o){return t==null?os:
Pa(t,n,e.scales[o].log,!1)}var b$=Cf;function _$(e,t,n,o,s){let r=At(_u(e),_u(t)),l=t-e,i=mn(s/o*l,n);do{let u=n[i],f=o*u/l;if(f>=s&&r+(u<5?eo.get(u):0)<=17)return[u,f]}while(++i<n.length);return[0,0]}
function Bu(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ut((n=+s)*xe))+"px"),[e,t,n]}function w$(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=qe(t[2]*xe,1);t[0]=t[0].replace(/[0-9.]+px/,n+"\
px"),t[1]=n})}function yt(e,t,n){let o={mode:ye(e.mode,1)},s=o.mode;function r(c,d,h,g){let _=d.valToPct(c);return g+h*(d.dir==-1?1-_:_)}function l(c,d,h,g){let _=d.valToPct(c);return g+h*(d.dir==-1?_:
1-_)}function i(c,d,h,g){return d.ori==0?r(c,d,h,g):l(c,d,h,g)}o.valToPosH=r,o.valToPosV=l;let u=!1;o.status=0;let f=o.root=nn(Mm);if(e.id!=null&&(f.id=e.id),Ut(f,e.class),e.title){let c=nn(Em,f);c.textContent=
e.title}let m=pn("canvas"),$=o.ctx=m.getContext("2d"),p=nn(Om,f);xo("click",p,c=>{c.target===y&&(je!=Ho||Ge!=Bo)&&kt.click(o,c)},!0);let b=o.under=nn(Am,p);p.appendChild(m);let y=o.over=nn(Nm,p);e=ss(
e);let x=+ye(e.pxAlign,1),T=Fu(x);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let A=e.ms||.001,v=o.series=s==1?Hu(e.series||[],Ou,qu,!1):m$(e.series||[null],Lu),P=o.axes=Hu(e.axes||[],Eu,
Nu,!0),M=o.scales={},J=o.bands=e.bands||[];J.forEach(c=>{c.fill=pe(c.fill||null),c.dir=ye(c.dir,-1)});let R=s==2?v[1].facets[0].scale:v[0].scale,te={axes:Vd,series:jd},Q=(e.drawOrder||["axes","series"]).
map(c=>te[c]);function ne(c){let d=c.distr==3?h=>Ln(h>0?h:c.clamp(o,h,c.min,c.max,c.key)):c.distr==4?h=>fa(h,c.asinh):c.distr==100?h=>c.fwd(h):h=>h;return h=>{let g=d(h),{_min:_,_max:w}=c,k=w-_;return(g-
_)/k}}function V(c){let d=M[c];if(d==null){let h=(e.scales||Vs)[c]||Vs;if(h.from!=null){V(h.from);let g=lt({},M[h.from],h,{key:c});g.valToPct=ne(g),M[c]=g}else{d=M[c]=lt({},c==R?gf:n$,h),d.key=c;let g=d.
time,_=d.range,w=Xn(_);if((c!=R||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?$u:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?$u:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&Wr(_))){let k=_;_=
(S,C,L)=>C==null?os:Fr(C,L,k)}d.range=pe(_||(g?h$:c==R?d.distr==3?g$:d.distr==4?b$:Mf:d.distr==3?Pf:d.distr==4?Cf:$$)),d.auto=pe(w?!1:d.auto),d.clamp=pe(d.clamp||t$),d._min=d._max=null,d.valToPct=ne(d)}}}
V("x"),V("y"),s==1&&v.forEach(c=>{V(c.scale)}),P.forEach(c=>{V(c.scale)});for(let c in e.scales)V(c);let O=M[R],se=O.distr,j,X;O.ori==0?(Ut(f,Pm),j=r,X=l):(Ut(f,Cm),j=l,X=r);let U={};for(let c in M){let d=M[c];
(d.min!=null||d.max!=null)&&(U[c]={min:d.min,max:d.max},d.min=d.max=null)}let me=e.tzDate||(c=>new Date(ut(c/A))),W=e.fmtDate||Aa,Nt=A==1?Ph(me):Oh(me),Ve=Mu(me,Tu(A==1?Mh:Eh,W)),$e=Cu(me,Pu(Nh,W)),Pe=[],
le=o.legend=lt({},qh,e.legend),H=o.cursor=lt({},Bh,{drag:{y:s==2}},e.cursor),at=le.show,Mt=H.show,Ue=le.markers;le.idxs=Pe,Ue.width=pe(Ue.width),Ue.dash=pe(Ue.dash),Ue.stroke=pe(Ue.stroke),Ue.fill=pe(
Ue.fill);let Se,sn,Ft,Ye=[],$n=[],Tn,Qt=!1,In={};if(le.live){let c=v[1]?v[1].values:null;Qt=c!=null,Tn=Qt?c(o,1,0):{_:0};for(let d in Tn)In[d]=Ta}if(at)if(Se=pn("table",Im,f),Ft=pn("tbody",null,Se),le.
mount(o,Se),Qt){sn=pn("thead",null,Se,Ft);let c=pn("tr",null,sn);pn("th",null,c);for(var Mo in Tn)pn("th",ou,c).textContent=Mo}else Ut(Se,Hm),le.live&&Ut(Se,jm);let Po={show:!0},hs={show:!1};function Gs(c,d){
if(d==0&&(Qt||!le.live||s==2))return os;let h=[],g=pn("tr",Bm,Ft,Ft.childNodes[d]);Ut(g,c.class),c.show||Ut(g,ko);let _=pn("th",null,g);if(Ue.show){let S=nn(Wm,_);if(d>0){let C=Ue.width(o,d);C&&(S.style.
border=C+"px "+Ue.dash(o,d)+" "+Ue.stroke(o,d)),S.style.background=Ue.fill(o,d)}}let w=nn(ou,_);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.label,d>0&&(Ue.show||(w.style.color=
c.width>0?Ue.stroke(o,d):Ue.fill(o,d)),Pt("click",_,S=>{if(H._lock)return;ao(S);let C=v.indexOf(c);if((S.ctrlKey||S.metaKey)!=le.isolate){let L=v.some((q,F)=>F>0&&F!=C&&q.show);v.forEach((q,F)=>{F>0&&
_n(F,L?F==C?Po:hs:Po,!0,st.setSeries)})}else _n(C,{show:!c.show},!0,st.setSeries)},!1),Ao&&Pt(au,_,S=>{H._lock||(ao(S),_n(v.indexOf(c),zo,!0,st.setSeries))},!1));for(var k in Tn){let S=pn("td",zm,g);S.
textContent="--",h.push(S)}return[g,h]}let no=new Map;function Pt(c,d,h,g=!0){let _=no.get(d)||{},w=H.bind[c](o,d,h,g);w&&(xo(c,d,_[c]=w),no.set(d,_))}function Co(c,d,h){let g=no.get(d)||{};for(let _ in g)
(c==null||_==c)&&(ba(_,d,g[_]),delete g[_]);c==null&&no.delete(d)}let Mn=0,oo=0,oe=0,D=0,De=0,it=0,Eo=De,so=it,gn=oe,ro=D,It=0,Kt=0,Rt=0,rn=0;o.bbox={};let Xr=!1,Js=!1,Oo=!1,lo=!1,Qs=!1,Yt=!1;function el(c,d,h){
(h||c!=o.width||d!=o.height)&&Ja(c,d),Do(!1),Oo=!0,Js=!0,Fo()}function Ja(c,d){o.width=Mn=oe=c,o.height=oo=D=d,De=it=0,Nd(),Rd();let h=o.bbox;It=h.left=yo(De*xe,.5),Kt=h.top=yo(it*xe,.5),Rt=h.width=yo(
oe*xe,.5),rn=h.height=yo(D*xe,.5)}let Ed=3;function Od(){let c=!1,d=0;for(;!c;){d++;let h=Wd(d),g=zd(d);c=d==Ed||h&&g,c||(Ja(o.width,o.height),Js=!0)}}function Ad({width:c,height:d}){el(c,d)}o.setSize=
Ad;function Nd(){let c=!1,d=!1,h=!1,g=!1;P.forEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:S}=_,C=k%2,L=_.label!=null?_.labelSize:0,q=S+L;q>0&&(C?(oe-=q,k==3?(De+=q,g=!0):h=!0):(D-=q,k==0?(it+=q,
c=!0):d=!0))}}),io[0]=c,io[1]=h,io[2]=d,io[3]=g,oe-=jn[1]+jn[3],De+=jn[3],D-=jn[2]+jn[0],it+=jn[0]}function Rd(){let c=De+oe,d=it+D,h=De,g=it;function _(w,k){switch(w){case 1:return c+=k,c-k;case 2:return d+=
k,d-k;case 3:return h-=k,h+k;case 0:return g-=k,g+k}}P.forEach((w,k)=>{if(w.show&&w._show){let S=w.side;w._pos=_(S,w._size),w.label!=null&&(w._lpos=_(S,w.labelSize))}})}if(H.dataIdx==null){let c=H.hover,
d=c.skip=new Set(c.skip??[]);d.add(void 0);let h=c.prox=pe(c.prox),g=c.bias??=0;H.dataIdx=(_,w,k,S)=>{if(w==0)return k;let C=k,L=h(_,w,k,S)??Le,q=L>=0&&L<Le,F=O.ori==0?oe:D,ee=H.left,ve=t[0],ge=t[w];if(d.
has(ge[k])){C=null;let ce=null,K=null,B;if(g==0||g==-1)for(B=k;ce==null&&B-- >0;)d.has(ge[B])||(ce=B);if(g==0||g==1)for(B=k;K==null&&B++<ge.length;)d.has(ge[B])||(K=B);if(ce!=null||K!=null)if(q){let Be=ce==
null?-1/0:j(ve[ce],O,F,0),Ze=K==null?1/0:j(ve[K],O,F,0),gt=ee-Be,Ce=Ze-ee;gt<=Ce?gt<=L&&(C=ce):Ce<=L&&(C=K)}else C=K==null?ce:ce==null?K:k-ce<=K-k?ce:K}else q&&ft(ee-j(ve[k],O,F,0))>L&&(C=null);return C}}
let ao=c=>{H.event=c};H.idxs=Pe,H._lock=!1;let St=H.points;St.show=pe(St.show),St.size=pe(St.size),St.stroke=pe(St.stroke),St.width=pe(St.width),St.fill=pe(St.fill);let bn=o.focus=lt({},e.focus||{alpha:.3},
H.focus),Ao=bn.prox>=0,No=Ao&&St.one,Zt=[],Ro=[],Lo=[];function Qa(c,d){let h=St.show(o,d);if(h instanceof HTMLElement)return Ut(h,Fm),Ut(h,c.class),xn(h,-10,-10,oe,D),y.insertBefore(h,Zt[d]),h}function Ka(c,d){
if(s==1||d>0){let h=s==1&&M[c.scale].time,g=c.value;c.value=h?vu(g)?Cu(me,Pu(g,W)):g||$e:g||Zh,c.label=c.label||(h?zh:Wh)}if(No||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||d$||nh,c.fillTo=pe(
c.fillTo||o$),c.pxAlign=+ye(c.pxAlign,x),c.pxRound=Fu(c.pxAlign),c.stroke=pe(c.stroke||null),c.fill=pe(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let h=Xh(At(1,c.width),1),g=c.points=lt({},
{size:h,width:At(1,h*.2),stroke:c.stroke,space:h*2,paths:p$,_stroke:null,_fill:null},c.points);g.show=pe(g.show),g.filter=pe(g.filter),g.fill=pe(g.fill),g.stroke=pe(g.stroke),g.paths=pe(g.paths),g.pxAlign=
c.pxAlign}if(at){let h=Gs(c,d);Ye.splice(d,0,h[0]),$n.splice(d,0,h[1]),le.values.push(null)}if(Mt){Pe.splice(d,0,null);let h=null;No?d==0&&(h=Qa(c,d)):d>0&&(h=Qa(c,d)),Zt.splice(d,0,h),Ro.splice(d,0,0),
Lo.splice(d,0,0)}$t("addSeries",d)}function Ld(c,d){d=d??v.length,c=s==1?xa(c,d,Ou,qu):xa(c,d,{},Lu),v.splice(d,0,c),Ka(v[d],d)}o.addSeries=Ld;function qd(c){if(v.splice(c,1),at){le.values.splice(c,1),
$n.splice(c,1);let d=Ye.splice(c,1)[0];Co(null,d.firstChild),d.remove()}Mt&&(Pe.splice(c,1),Zt.splice(c,1)[0].remove(),Ro.splice(c,1),Lo.splice(c,1)),$t("delSeries",c)}o.delSeries=qd;let io=[!1,!1,!1,
!1];function Dd(c,d){if(c._show=c.show,c.show){let h=c.side%2,g=M[c.scale];g==null&&(c.scale=h?v[1].scale:R,g=M[c.scale]);let _=g.time;c.size=pe(c.size),c.space=pe(c.space),c.rotate=pe(c.rotate),Xn(c.
incrs)&&c.incrs.forEach(k=>{!eo.has(k)&&eo.set(k,Yu(k))}),c.incrs=pe(c.incrs||(g.distr==2?xh:_?A==1?Th:Ch:vo)),c.splits=pe(c.splits||(_&&g.distr==1?Nt:g.distr==3?wa:g.distr==4?Gh:Uh)),c.stroke=pe(c.stroke),
c.grid.stroke=pe(c.grid.stroke),c.ticks.stroke=pe(c.ticks.stroke),c.border.stroke=pe(c.border.stroke);let w=c.values;c.values=Xn(w)&&!Xn(w[0])?pe(w):_?Xn(w)?Mu(me,Tu(w,W)):vu(w)?Ah(me,w):w||Ve:w||Vh,c.
filter=pe(c.filter||(g.distr>=3&&g.log==10?Kh:g.distr==3&&g.log==2?Yh:Qu)),c.font=Bu(c.font),c.labelFont=Bu(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=
null,c._size>0&&(io[d]=!0,c._el=nn(Rm,p))}}function $s(c,d,h,g){let[_,w,k,S]=h,C=d%2,L=0;return C==0&&(S||w)&&(L=d==0&&!_||d==2&&!k?ut(Eu.size/3):0),C==1&&(_||k)&&(L=d==1&&!w||d==3&&!S?ut(Nu.size/2):0),
L}let Ya=o.padding=(e.padding||[$s,$s,$s,$s]).map(c=>pe(ye(c,$s))),jn=o._padding=Ya.map((c,d)=>c(o,d,io,0)),vt,dt=null,pt=null,Ks=s==1?v[0].idxs:null,ln=null,gs=!1;function Za(c,d){if(t=c??[],o.data=o.
_data=t,s==2){vt=0;for(let h=1;h<v.length;h++)vt+=t[h][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),ln=t[0],vt=ln.length;let h=t;if(se==2){h=t.slice();let g=h[0]=Array(vt);for(let _=0;_<vt;_++)
g[_]=_}o._data=t=h}if(Do(!0),$t("setData"),se==2&&(Oo=!0),d!==!1){let h=O;h.auto(o,gs)?tl():Bn(R,h.min,h.max),lo=lo||H.left>=0,Yt=!0,Fo()}}o.setData=Za;function tl(){gs=!0;let c,d;s==1&&(vt>0?(dt=Ks[0]=
0,pt=Ks[1]=vt-1,c=t[0][dt],d=t[0][pt],se==2?(c=dt,d=pt):c==d&&(se==3?[c,d]=Hr(c,c,O.log,!1):se==4?[c,d]=Pa(c,c,O.log,!1):O.time?d=c+ut(86400/A):[c,d]=Fr(c,d,Ca,!0))):(dt=Ks[0]=c=null,pt=Ks[1]=d=null)),
Bn(R,c,d)}let Ys,qo,nl,ol,sl,rl,ll,al,il,Lt;function Xa(c,d,h,g,_,w){c??=ru,h??=Oa,g??="butt",_??=ru,w??="round",c!=Ys&&($.strokeStyle=Ys=c),_!=qo&&($.fillStyle=qo=_),d!=nl&&($.lineWidth=nl=d),w!=sl&&
($.lineJoin=sl=w),g!=rl&&($.lineCap=rl=g),h!=ol&&$.setLineDash(ol=h)}function ei(c,d,h,g){d!=qo&&($.fillStyle=qo=d),c!=ll&&($.font=ll=c),h!=al&&($.textAlign=al=h),g!=il&&($.textBaseline=il=g)}function cl(c,d,h,g,_=0){
if(g.length>0&&c.auto(o,gs)&&(d==null||d.min==null)){let w=ye(dt,0),k=ye(pt,g.length-1),S=h.min==null?Km(g,w,k,_,c.distr==3):[h.min,h.max];c.min=hn(c.min,h.min=S[0]),c.max=At(c.max,h.max=S[1])}}let ti={
min:null,max:null};function Fd(){for(let g in M){let _=M[g];U[g]==null&&(_.min==null||U[R]!=null&&_.auto(o,gs))&&(U[g]=ti)}for(let g in M){let _=M[g];U[g]==null&&_.from!=null&&U[_.from]!=null&&(U[g]=ti)}
U[R]!=null&&Do(!0);let c={};for(let g in U){let _=U[g];if(_!=null){let w=c[g]=ss(M[g],rh);if(_.min!=null)lt(w,_);else if(g!=R||s==2)if(vt==0&&w.from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=
k[1]}else w.min=Le,w.max=-Le}}if(vt>0){v.forEach((g,_)=>{if(s==1){let w=g.scale,k=U[w];if(k==null)return;let S=c[w];if(_==0){let C=S.range(o,S.min,S.max,w);S.min=C[0],S.max=C[1],dt=mn(S.min,t[0]),pt=mn(
S.max,t[0]),pt-dt>1&&(t[0][dt]<S.min&&dt++,t[0][pt]>S.max&&pt--),g.min=ln[dt],g.max=ln[pt]}else g.show&&g.auto&&cl(S,k,g,t[_],g.sorted);g.idxs[0]=dt,g.idxs[1]=pt}else if(_>0&&g.show&&g.auto){let[w,k]=g.
facets,S=w.scale,C=k.scale,[L,q]=t[_],F=c[S],ee=c[C];F!=null&&cl(F,U[S],w,L,w.sorted),ee!=null&&cl(ee,U[C],k,q,k.sorted),g.min=k.min,g.max=k.max}});for(let g in c){let _=c[g],w=U[g];if(_.from==null&&(w==
null||w.min==null)){let k=_.range(o,_.min==Le?null:_.min,_.max==-Le?null:_.max,g);_.min=k[0],_.max=k[1]}}}for(let g in c){let _=c[g];if(_.from!=null){let w=c[_.from];if(w.min==null)_.min=_.max=null;else{
let k=_.range(o,w.min,w.max,g);_.min=k[0],_.max=k[1]}}}let d={},h=!1;for(let g in c){let _=c[g],w=M[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?Ln(w.min):k==4?fa(
w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Ln(w.max):k==4?fa(w.max,w.asinh):k==100?w.fwd(w.max):w.max,d[g]=h=!0}}if(h){v.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=
null)});for(let g in d)Oo=!0,$t("setScale",g);Mt&&H.left>=0&&(lo=Yt=!0)}for(let g in U)U[g]=null}function Id(c){let d=_a(dt-1,0,vt-1),h=_a(pt+1,0,vt-1);for(;c[d]==null&&d>0;)d--;for(;c[h]==null&&h<vt-
1;)h++;return[d,h]}function jd(){if(vt>0){let c=v.some(d=>d._focus)&&Lt!=bn.alpha;c&&($.globalAlpha=Lt=bn.alpha),v.forEach((d,h)=>{if(h>0&&d.show&&(ni(h,!1),ni(h,!0),d._paths==null)){let g=Lt;Lt!=d.alpha&&
($.globalAlpha=Lt=d.alpha);let _=s==2?[0,t[h][0].length-1]:Id(t[h]);d._paths=d.paths(o,h,_[0],_[1]),Lt!=g&&($.globalAlpha=Lt=g)}}),v.forEach((d,h)=>{if(h>0&&d.show){let g=Lt;Lt!=d.alpha&&($.globalAlpha=
Lt=d.alpha),d._paths!=null&&oi(h,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,h,dt,pt,_),k=d.points.filter(o,h,w,_);(w||k)&&(d.points._paths=d.points.paths(o,h,dt,pt,k),oi(h,!0))}Lt!=
g&&($.globalAlpha=Lt=g),$t("drawSeries",h)}}),c&&($.globalAlpha=Lt=1)}}function ni(c,d){let h=d?v[c].points:v[c];h._stroke=h.stroke(o,c),h._fill=h.fill(o,c)}function oi(c,d){let h=d?v[c].points:v[c],{
stroke:g,fill:_,clip:w,flags:k,_stroke:S=h._stroke,_fill:C=h._fill,_width:L=h.width}=h._paths;L=qe(L*xe,3);let q=null,F=L%2/2;d&&C==null&&(C=L>0?"#fff":S);let ee=h.pxAlign==1&&F>0;if(ee&&$.translate(F,
F),!d){let ve=It-L/2,ge=Kt-L/2,ce=Rt+L,K=rn+L;q=new Path2D,q.rect(ve,ge,ce,K)}d?ul(S,L,h.dash,h.cap,C,g,_,k,w):Hd(c,S,L,h.dash,h.cap,C,g,_,k,q,w),ee&&$.translate(-F,-F)}function Hd(c,d,h,g,_,w,k,S,C,L,q){
let F=!1;C!=0&&J.forEach((ee,ve)=>{if(ee.series[0]==c){let ge=v[ee.series[1]],ce=t[ee.series[1]],K=(ge._paths||Vs).band;Xn(K)&&(K=ee.dir==1?K[0]:K[1]);let B,Be=null;ge.show&&K&&Zm(ce,dt,pt)?(Be=ee.fill(
o,ve)||w,B=ge._paths.clip):K=null,ul(d,h,g,_,Be,k,S,C,L,q,B,K),F=!0}}),F||ul(d,h,g,_,w,k,S,C,L,q)}let si=rs|va;function ul(c,d,h,g,_,w,k,S,C,L,q,F){Xa(c,d,h,g,_),(C||L||F)&&($.save(),C&&$.clip(C),L&&$.
clip(L)),F?(S&si)==si?($.clip(F),q&&$.clip(q),Xs(_,k),Zs(c,w,d)):S&va?(Xs(_,k),$.clip(F),Zs(c,w,d)):S&rs&&($.save(),$.clip(F),q&&$.clip(q),Xs(_,k),$.restore(),Zs(c,w,d)):(Xs(_,k),Zs(c,w,d)),(C||L||F)&&
$.restore()}function Zs(c,d,h){h>0&&(d instanceof Map?d.forEach((g,_)=>{$.strokeStyle=Ys=_,$.stroke(g)}):d!=null&&c&&$.stroke(d))}function Xs(c,d){d instanceof Map?d.forEach((h,g)=>{$.fillStyle=qo=g,$.
fill(h)}):d!=null&&c&&$.fill(d)}function Bd(c,d,h,g){let _=P[c],w;if(g<=0)w=[0,0];else{let k=_._space=_.space(o,c,d,h,g),S=_._incrs=_.incrs(o,c,d,h,g,k);w=_$(d,h,S,g,k)}return _._found=w}function fl(c,d,h,g,_,w,k,S,C,L){
let q=k%2/2;x==1&&$.translate(q,q),Xa(S,k,C,L,S),$.beginPath();let F,ee,ve,ge,ce=_+(g==0||g==3?-w:w);h==0?(ee=_,ge=ce):(F=_,ve=ce);for(let K=0;K<c.length;K++)d[K]!=null&&(h==0?F=ve=c[K]:ee=ge=c[K],$.moveTo(
F,ee),$.lineTo(ve,ge));$.stroke(),x==1&&$.translate(-q,-q)}function Wd(c){let d=!0;return P.forEach((h,g)=>{if(!h.show)return;let _=M[h.scale];if(_.min==null){h._show&&(d=!1,h._show=!1,Do(!1));return}else
h._show||(d=!1,h._show=!0,Do(!1));let w=h.side,k=w%2,{min:S,max:C}=_,[L,q]=Bd(g,S,C,k==0?oe:D);if(q==0)return;let F=_.distr==2,ee=h._splits=h.splits(o,g,S,C,L,q,F),ve=_.distr==2?ee.map(B=>ln[B]):ee,ge=_.
distr==2?ln[ee[1]]-ln[ee[0]]:L,ce=h._values=h.values(o,h.filter(o,ve,g,q,ge),g,q,ge);h._rotate=w==2?h.rotate(o,ce,g,q):0;let K=h._size;h._size=on(h.size(o,ce,g,c)),K!=null&&h._size!=K&&(d=!1)}),d}function zd(c){
let d=!0;return Ya.forEach((h,g)=>{let _=h(o,g,io,c);_!=jn[g]&&(d=!1),jn[g]=_}),d}function Vd(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let h=d.side,g=h%2,_,w,k=d.stroke(o,
c),S=h==0||h==3?-1:1,[C,L]=d._found;if(d.label!=null){let Et=d.labelGap*S,Bt=ut((d._lpos+Et)*xe);ei(d.labelFont[0],k,"center",h==2?"top":su),$.save(),g==1?(_=w=0,$.translate(Bt,ut(Kt+rn/2)),$.rotate((h==
3?-qr:qr)/2)):(_=ut(It+Rt/2),w=Bt);let fo=Gu(d.label)?d.label(o,c,C,L):d.label;$.fillText(fo,_,w),$.restore()}if(L==0)continue;let q=M[d.scale],F=g==0?Rt:rn,ee=g==0?It:Kt,ve=d._splits,ge=q.distr==2?ve.
map(Et=>ln[Et]):ve,ce=q.distr==2?ln[ve[1]]-ln[ve[0]]:C,K=d.ticks,B=d.border,Be=K.show?K.size:0,Ze=ut(Be*xe),gt=ut((d.alignTo==2?d._size-Be-d.gap:d.gap)*xe),Ce=d._rotate*-qr/180,Xe=T(d._pos*xe),jt=(Ze+
gt)*S,Ct=Xe+jt;w=g==0?Ct:0,_=g==1?Ct:0;let Xt=d.font[0],an=d.align==1?Xo:d.align==2?ia:Ce>0?Xo:Ce<0?ia:g==0?"center":h==3?ia:Xo,yn=Ce||g==1?"middle":h==2?"top":su;ei(Xt,k,an,yn);let Ht=d.font[1]*d.lineGap,
en=ve.map(Et=>T(i(Et,q,F,ee))),cn=d._values;for(let Et=0;Et<cn.length;Et++){let Bt=cn[Et];if(Bt!=null){g==0?_=en[Et]:w=en[Et],Bt=""+Bt;let fo=Bt.indexOf(`
`)==-1?[Bt]:Bt.split(/\n/gm);for(let Ot=0;Ot<fo.length;Ot++){let ki=fo[Ot];Ce?($.save(),$.translate(_,w+Ot*Ht),$.rotate(Ce),$.fillText(ki,0,0),$.restore()):$.fillText(ki,_,w+Ot*Ht)}}}K.show&&fl(en,K.filter(
o,ge,c,L,ce),g,h,Xe,Ze,qe(K.width*xe,3),K.stroke(o,c),K.dash,K.cap);let vn=d.grid;vn.show&&fl(en,vn.filter(o,ge,c,L,ce),g,g==0?2:1,g==0?Kt:It,g==0?rn:Rt,qe(vn.width*xe,3),vn.stroke(o,c),vn.dash,vn.cap),
B.show&&fl([Xe],[1],g==0?1:0,g==0?1:2,g==1?Kt:It,g==1?rn:Rt,qe(B.width*xe,3),B.stroke(o,c),B.dash,B.cap)}$t("drawAxes")}function Do(c){v.forEach((d,h)=>{h>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let er=!1,dl=!1,bs=[];function Ud(){dl=!1;for(let c=0;c<bs.length;c++)$t(...bs[c]);bs.length=0}function Fo(){er||(dh(ri),er=!0)}function Gd(c,d=!1){
er=!0,dl=d,c(o),ri(),d&&bs.length>0&&queueMicrotask(Ud)}o.batch=Gd;function ri(){if(Xr&&(Fd(),Xr=!1),Oo&&(Od(),Oo=!1),Js){if(ze(b,Xo,De),ze(b,"top",it),ze(b,Hs,oe),ze(b,Bs,D),ze(y,Xo,De),ze(y,"top",it),
ze(y,Hs,oe),ze(y,Bs,D),ze(p,Hs,Mn),ze(p,Bs,oo),m.width=ut(Mn*xe),m.height=ut(oo*xe),P.forEach(({_el:c,_show:d,_size:h,_pos:g,side:_})=>{if(c!=null)if(d){let w=_===3||_===0?h:0,k=_%2==1;ze(c,k?"left":"\
top",g-w),ze(c,k?"width":"height",h),ze(c,k?"top":"left",k?it:De),ze(c,k?"height":"width",k?D:oe),ga(c,ko)}else Ut(c,ko)}),Ys=qo=nl=sl=rl=ll=al=il=ol=null,Lt=1,ys(!0),De!=Eo||it!=so||oe!=gn||D!=ro){Do(
!1);let c=oe/gn,d=D/ro;if(Mt&&!lo&&H.left>=0){H.left*=c,H.top*=d,Io&&xn(Io,ut(H.left),0,oe,D),jo&&xn(jo,0,ut(H.top),oe,D);for(let h=0;h<Zt.length;h++){let g=Zt[h];g!=null&&(Ro[h]*=c,Lo[h]*=d,xn(g,on(Ro[h]),
on(Lo[h]),oe,D))}}if(He.show&&!Qs&&He.left>=0&&He.width>0){He.left*=c,He.width*=c,He.top*=d,He.height*=d;for(let h in bl)ze(Wo,h,He[h])}Eo=De,so=it,gn=oe,ro=D}$t("setSize"),Js=!1}Mn>0&&oo>0&&($.clearRect(
0,0,m.width,m.height),$t("drawClear"),Q.forEach(c=>c()),$t("draw")),He.show&&Qs&&(tr(He),Qs=!1),Mt&&lo&&(uo(null,!0,!1),lo=!1),le.show&&le.live&&Yt&&($l(),Yt=!1),u||(u=!0,o.status=1,$t("ready")),gs=!1,
er=!1}o.redraw=(c,d)=>{Oo=d||!1,c!==!1?Bn(R,O.min,O.max):Fo()};function pl(c,d){let h=M[c];if(h.from==null){if(vt==0){let g=h.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(vt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==R&&h.distr==2&&vt>0&&(d.min=mn(d.min,t[0]),d.max=mn(d.max,t[0]),d.min==d.max&&d.max++),U[c]=d,Xr=!0,Fo()}}o.setScale=pl;
let ml,hl,Io,jo,li,ai,Ho,Bo,ii,ci,je,Ge,Hn=!1,kt=H.drag,mt=kt.x,ht=kt.y;Mt&&(H.x&&(ml=nn(qm,y)),H.y&&(hl=nn(Dm,y)),O.ori==0?(Io=ml,jo=hl):(Io=hl,jo=ml),je=H.left,Ge=H.top);let He=o.select=lt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Wo=He.show?nn(Lm,He.over?y:b):null;function tr(c,d){if(He.show){for(let h in c)He[h]=c[h],h in bl&&ze(Wo,h,c[h]);d!==!1&&$t("setSelect")}}o.setSelect=tr;
function Jd(c){if(v[c].show)at&&ga(Ye[c],ko);else if(at&&Ut(Ye[c],ko),Mt){let h=No?Zt[0]:Zt[c];h!=null&&xn(h,-10,-10,oe,D)}}function Bn(c,d,h){pl(c,{min:d,max:h})}function _n(c,d,h,g){d.focus!=null&&Xd(
c),d.show!=null&&v.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=d.show,Jd(w),s==2?(Bn(_.facets[0].scale,null,null),Bn(_.facets[1].scale,null,null)):Bn(_.scale,null,null),Fo())}),h!==!1&&$t("setSeries",
c,d),g&&vs("setSeries",o,c,d)}o.setSeries=_n;function Qd(c,d){lt(J[c],d)}function Kd(c,d){c.fill=pe(c.fill||null),c.dir=ye(c.dir,-1),d=d??J.length,J.splice(d,0,c)}function Yd(c){c==null?J.length=0:J.splice(
c,1)}o.addBand=Kd,o.setBand=Qd,o.delBand=Yd;function Zd(c,d){v[c].alpha=d,Mt&&Zt[c]!=null&&(Zt[c].style.opacity=d),at&&Ye[c]&&(Ye[c].style.opacity=d)}let Pn,Wn,co,zo={focus:!0};function Xd(c){if(c!=co){
let d=c==null,h=bn.alpha!=1;v.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==c;g._focus=d?null:w,h&&Zd(_,w?1:bn.alpha)}}),co=c,h&&Fo()}}at&&Ao&&Pt(iu,Se,c=>{H._lock||(ao(c),co!=null&&_n(null,zo,!0,st.
setSeries))});function wn(c,d,h){let g=M[d];h&&(c=c/xe-(g.ori==1?it:De));let _=oe;g.ori==1&&(_=D,c=_-c),g.dir==-1&&(c=_-c);let w=g._min,k=g._max,S=c/_,C=w+(k-w)*S,L=g.distr;return L==3?ns(10,C):L==4?eh(
C,g.asinh):L==100?g.bwd(C):C}function ep(c,d){let h=wn(c,R,d);return mn(h,t[0],dt,pt)}o.valToIdx=c=>mn(c,t[0]),o.posToIdx=ep,o.posToVal=wn,o.valToPos=(c,d,h)=>M[d].ori==0?r(c,M[d],h?Rt:oe,h?It:0):l(c,
M[d],h?rn:D,h?Kt:0),o.setCursor=(c,d,h)=>{je=c.left,Ge=c.top,uo(null,d,h)};function ui(c,d){ze(Wo,Xo,He.left=c),ze(Wo,Hs,He.width=d)}function fi(c,d){ze(Wo,"top",He.top=c),ze(Wo,Bs,He.height=d)}let _s=O.
ori==0?ui:fi,ws=O.ori==1?ui:fi;function tp(){if(at&&le.live)for(let c=s==2?1:0;c<v.length;c++){if(c==0&&Qt)continue;let d=le.values[c],h=0;for(let g in d)$n[c][h++].firstChild.nodeValue=d[g]}}function $l(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach((h,g)=>{Pe[g]=h}):sh(c.idx)||Pe.fill(c.idx),le.idx=Pe[0]),at&&le.live){for(let h=0;h<v.length;h++)(h>0||s==1&&!Qt)&&np(h,Pe[h]);tp()}Yt=!1,d!==!1&&$t("setLegend")}o.
setLegend=$l;function np(c,d){let h=v[c],g=c==0&&se==2?ln:t[c],_;Qt?_=h.values(o,c,d)??In:(_=h.value(o,d==null?null:g[d],c,d),_=_==null?In:{_}),le.values[c]=_}function uo(c,d,h){ii=je,ci=Ge,[je,Ge]=H.
move(o,je,Ge),H.left=je,H.top=Ge,Mt&&(Io&&xn(Io,ut(je),0,oe,D),jo&&xn(jo,0,ut(Ge),oe,D));let g,_=dt>pt;Pn=Le,Wn=null;let w=O.ori==0?oe:D,k=O.ori==1?oe:D;if(je<0||vt==0||_){g=H.idx=null;for(let S=0;S<v.
length;S++){let C=Zt[S];C!=null&&xn(C,-10,-10,oe,D)}Ao&&_n(null,zo,!0,c==null&&st.setSeries),le.live&&(Pe.fill(g),Yt=!0)}else{let S,C,L;s==1&&(S=O.ori==0?je:Ge,C=wn(S,R),g=H.idx=mn(C,t[0],dt,pt),L=j(t[0][g],
O,w,0));let q=-10,F=-10,ee=0,ve=0,ge=!0,ce="",K="";for(let B=s==2?1:0;B<v.length;B++){let Be=v[B],Ze=Pe[B],gt=Ze==null?null:s==1?t[B][Ze]:t[B][1][Ze],Ce=H.dataIdx(o,B,g,C),Xe=Ce==null?null:s==1?t[B][Ce]:
t[B][1][Ce];if(Yt=Yt||Xe!=gt||Ce!=Ze,Pe[B]=Ce,B>0&&Be.show){let jt=Ce==null?-10:Ce==g?L:j(s==1?t[0][Ce]:t[B][0][Ce],O,w,0),Ct=Xe==null?-10:X(Xe,s==1?M[Be.scale]:M[Be.facets[1].scale],k,0);if(Ao&&Xe!=null){
let Xt=O.ori==1?je:Ge,an=ft(bn.dist(o,B,Ce,Ct,Xt));if(an<Pn){let yn=bn.bias;if(yn!=0){let Ht=wn(Xt,Be.scale),en=Xe>=0?1:-1,cn=Ht>=0?1:-1;cn==en&&(cn==1?yn==1?Xe>=Ht:Xe<=Ht:yn==1?Xe<=Ht:Xe>=Ht)&&(Pn=an,
Wn=B)}else Pn=an,Wn=B}}if(Yt||No){let Xt,an;O.ori==0?(Xt=jt,an=Ct):(Xt=Ct,an=jt);let yn,Ht,en,cn,vn,Et,Bt=!0,fo=St.bbox;if(fo!=null){Bt=!1;let Ot=fo(o,B);en=Ot.left,cn=Ot.top,yn=Ot.width,Ht=Ot.height}else
en=Xt,cn=an,yn=Ht=St.size(o,B);if(Et=St.fill(o,B),vn=St.stroke(o,B),No)B==Wn&&Pn<=bn.prox&&(q=en,F=cn,ee=yn,ve=Ht,ge=Bt,ce=Et,K=vn);else{let Ot=Zt[B];Ot!=null&&(Ro[B]=en,Lo[B]=cn,hu(Ot,yn,Ht,Bt),pu(Ot,
Et,vn),xn(Ot,on(en),on(cn),oe,D))}}}}if(No){let B=bn.prox,Be=co==null?Pn<=B:Pn>B||Wn!=co;if(Yt||Be){let Ze=Zt[0];Ze!=null&&(Ro[0]=q,Lo[0]=F,hu(Ze,ee,ve,ge),pu(Ze,ce,K),xn(Ze,on(q),on(F),oe,D))}}}if(He.
show&&Hn)if(c!=null){let[S,C]=st.scales,[L,q]=st.match,[F,ee]=c.cursor.sync.scales,ve=c.cursor.drag;if(mt=ve._x,ht=ve._y,mt||ht){let{left:ge,top:ce,width:K,height:B}=c.select,Be=c.scales[F].ori,Ze=c.posToVal,
gt,Ce,Xe,jt,Ct,Xt=S!=null&&L(S,F),an=C!=null&&q(C,ee);Xt&&mt?(Be==0?(gt=ge,Ce=K):(gt=ce,Ce=B),Xe=M[S],jt=j(Ze(gt,F),Xe,w,0),Ct=j(Ze(gt+Ce,F),Xe,w,0),_s(hn(jt,Ct),ft(Ct-jt))):_s(0,w),an&&ht?(Be==1?(gt=
ge,Ce=K):(gt=ce,Ce=B),Xe=M[C],jt=X(Ze(gt,ee),Xe,k,0),Ct=X(Ze(gt+Ce,ee),Xe,k,0),ws(hn(jt,Ct),ft(Ct-jt))):ws(0,k)}else _l()}else{let S=ft(ii-li),C=ft(ci-ai);if(O.ori==1){let ee=S;S=C,C=ee}mt=kt.x&&S>=kt.
dist,ht=kt.y&&C>=kt.dist;let L=kt.uni;L!=null?mt&&ht&&(mt=S>=L,ht=C>=L,!mt&&!ht&&(C>S?ht=!0:mt=!0)):kt.x&&kt.y&&(mt||ht)&&(mt=ht=!0);let q,F;mt&&(O.ori==0?(q=Ho,F=je):(q=Bo,F=Ge),_s(hn(q,F),ft(F-q)),ht||
ws(0,k)),ht&&(O.ori==1?(q=Ho,F=je):(q=Bo,F=Ge),ws(hn(q,F),ft(F-q)),mt||_s(0,w)),!mt&&!ht&&(_s(0,0),ws(0,0))}if(kt._x=mt,kt._y=ht,c==null){if(h){if(vi!=null){let[S,C]=st.scales;st.values[0]=S!=null?wn(
O.ori==0?je:Ge,S):null,st.values[1]=C!=null?wn(O.ori==1?je:Ge,C):null}vs(ca,o,je,Ge,oe,D,g)}if(Ao){let S=h&&st.setSeries,C=bn.prox;co==null?Pn<=C&&_n(Wn,zo,!0,S):Pn>C?_n(null,zo,!0,S):Wn!=co&&_n(Wn,zo,
!0,S)}}Yt&&(le.idx=g,$l()),d!==!1&&$t("setCursor")}let zn=null;Object.defineProperty(o,"rect",{get(){return zn==null&&ys(!1),zn}});function ys(c=!1){c?zn=null:(zn=y.getBoundingClientRect(),$t("syncRec\
t",zn))}function di(c,d,h,g,_,w,k){H._lock||Hn&&c!=null&&c.movementX==0&&c.movementY==0||(gl(c,d,h,g,_,w,k,!1,c!=null),c!=null?uo(null,!0,!0):uo(d,!0,!1))}function gl(c,d,h,g,_,w,k,S,C){if(zn==null&&ys(
!1),ao(c),c!=null)h=c.clientX-zn.left,g=c.clientY-zn.top;else{if(h<0||g<0){je=-10,Ge=-10;return}let[L,q]=st.scales,F=d.cursor.sync,[ee,ve]=F.values,[ge,ce]=F.scales,[K,B]=st.match,Be=d.axes[0].side%2==
1,Ze=O.ori==0?oe:D,gt=O.ori==1?oe:D,Ce=Be?w:_,Xe=Be?_:w,jt=Be?g:h,Ct=Be?h:g;if(ge!=null?h=K(L,ge)?i(ee,M[L],Ze,0):-10:h=Ze*(jt/Ce),ce!=null?g=B(q,ce)?i(ve,M[q],gt,0):-10:g=gt*(Ct/Xe),O.ori==1){let Xt=h;
h=g,g=Xt}}C&&(d==null||d.cursor.event.type==ca)&&((h<=1||h>=oe-1)&&(h=yo(h,oe)),(g<=1||g>=D-1)&&(g=yo(g,D))),S?(li=h,ai=g,[Ho,Bo]=H.move(o,h,g)):(je=h,Ge=g)}let bl={width:0,height:0,left:0,top:0};function _l(){
tr(bl,!1)}let pi,mi,hi,$i;function gi(c,d,h,g,_,w,k){Hn=!0,mt=ht=kt._x=kt._y=!1,gl(c,d,h,g,_,w,k,!0,!1),c!=null&&(Pt(ua,ha,bi,!1),vs(lu,o,Ho,Bo,oe,D,null));let{left:S,top:C,width:L,height:q}=He;pi=S,mi=
C,hi=L,$i=q}function bi(c,d,h,g,_,w,k){Hn=kt._x=kt._y=!1,gl(c,d,h,g,_,w,k,!1,!0);let{left:S,top:C,width:L,height:q}=He,F=L>0||q>0,ee=pi!=S||mi!=C||hi!=L||$i!=q;if(F&&ee&&tr(He),kt.setScale&&F&&ee){let ve=S,
ge=L,ce=C,K=q;if(O.ori==1&&(ve=C,ge=q,ce=S,K=L),mt&&Bn(R,wn(ve,R),wn(ve+ge,R)),ht)for(let B in M){let Be=M[B];B!=R&&Be.from==null&&Be.min!=Le&&Bn(B,wn(ce+K,B),wn(ce,B))}_l()}else H.lock&&(H._lock=!H._lock,
uo(d,!0,c!=null));c!=null&&(Co(ua,ha),vs(ua,o,je,Ge,oe,D,null))}function op(c,d,h,g,_,w,k){if(H._lock)return;ao(c);let S=Hn;if(Hn){let C=!0,L=!0,q=10,F,ee;O.ori==0?(F=mt,ee=ht):(F=ht,ee=mt),F&&ee&&(C=
je<=q||je>=oe-q,L=Ge<=q||Ge>=D-q),F&&C&&(je=je<Ho?0:oe),ee&&L&&(Ge=Ge<Bo?0:D),uo(null,!0,!0),Hn=!1}je=-10,Ge=-10,Pe.fill(null),uo(null,!0,!0),S&&(Hn=S)}function _i(c,d,h,g,_,w,k){H._lock||(ao(c),tl(),
_l(),c!=null&&vs(cu,o,je,Ge,oe,D,null))}function wi(){P.forEach(w$),el(o.width,o.height,!0)}xo(Dr,ts,wi);let Vo={};Vo.mousedown=gi,Vo.mousemove=di,Vo.mouseup=bi,Vo.dblclick=_i,Vo.setSeries=(c,d,h,g)=>{
let _=st.match[2];h=_(o,d,h),h!=-1&&_n(h,g,!0,!1)},Mt&&(Pt(lu,y,gi),Pt(ca,y,di),Pt(au,y,c=>{ao(c),ys(!1)}),Pt(iu,y,op),Pt(cu,y,_i),ka.add(o),o.syncRect=ys);let nr=o.hooks=e.hooks||{};function $t(c,d,h){
dl?bs.push([c,d,h]):c in nr&&nr[c].forEach(g=>{g.call(null,o,d,h)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)nr[d]=(nr[d]||[]).concat(c.hooks[d])});let yi=(c,d,h)=>h,st=lt({key:null,setSeries:!1,
filters:{pub:wu,sub:wu},scales:[R,v[1]?v[1].scale:null],match:[yu,yu,yi],values:[null,null]},H.sync);st.match.length==2&&st.match.push(yi),H.sync=st;let vi=st.key,wl=bf(vi);function vs(c,d,h,g,_,w,k){
st.filters.pub(c,d,h,g,_,w,k)&&wl.pub(c,d,h,g,_,w,k)}wl.sub(o);function sp(c,d,h,g,_,w,k){st.filters.sub(c,d,h,g,_,w,k)&&Vo[c](null,d,h,g,_,w,k)}o.pub=sp;function rp(){wl.unsub(o),ka.delete(o),no.clear(),
ba(Dr,ts,wi),f.remove(),Se?.remove(),$t("destroy")}o.destroy=rp;function yl(){$t("init",e,t),Za(t||e.data,!1),U[R]?pl(R,U[R]):tl(),Qs=He.show&&(He.width>0||He.height>0),lo=Yt=!0,el(e.width,e.height)}return v.
forEach(Ka),P.forEach(Dd),n?n instanceof HTMLElement?(n.appendChild(f),yl()):n(o,yl):yl(),o}yt.assign=lt;yt.fmtNum=Ea;yt.rangeNum=Fr;yt.rangeLog=Hr;yt.rangeAsinh=Pa;yt.orient=To;yt.pxRatio=xe;yt.join=
fh;yt.fmtDate=Aa,yt.tzDate=vh;yt.sync=bf;{yt.addGap=s$,yt.clipGaps=zr;let e=yt.paths={points:xf};e.linear=Tf,e.stepped=a$,e.bars=i$,e.spline=u$}var Ef=150,cs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],us=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Sn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
l=he(null),i=he(void 0),u=he(e),[f,m]=z(null);u.current=e,Ie(()=>{let p=l.current,b=new yt({...y$(()=>u.current,m),width:p.clientWidth,height:Ef},[[]],p);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:p.clientWidth,height:Ef})),x=()=>b.redraw(!1,!0);return y.observe(p),addEventListener("theme",x),document.fonts.ready.then(x),()=>{y.disconnect(),removeEventListener("theme",x),b.destroy()}},[]),
Ie(()=>{let p=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,cs[0])):b);i.current?.setData([n,...p])},[n]);let $=({values:p})=>(f===null?p.findLast(b=>b!==null):p[f])??null;return a`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Qe(n[f]):br()}</div>
		</header>
		<div class="legend">
			${o.map(p=>a`
				<span class="key ${p.colour}">${p.label} <b>${s($(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${l} role="img" aria-label="${t}, over time"></div>
	</section>`}function y$(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>us("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,u,f)=>{let m=Math.min(cs.findLastIndex(p=>p<=(u??.01)),cs.length-2),$=cs.find((p,b)=>b>m&&p>=(f??1))??f;return[cs[Math.max(m,0)],$]}}:{
range:(i,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,u,f,m,$)=>u.map(p=>$>=86400||Ms(p)==="00:00"?oc(p):Ms(p))},{...r,size:60,space:28,grid:{stroke:()=>us(
"line"),width:1},values:(i,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(i,u,f,m)=>cs.filter($=>$>=f&&$<=m),filter:(i,u)=>u}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>us(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${us(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>us(i.colour),filter:v$}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>k$(i,e().marks)]}}}function v$(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function k$(e,t){let{ctx:n,bbox:o}=e,s=yt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=us("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:l,kind:i}of t){let u=Math.min(Math.round(e.valToPos(l,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Of=[["hour","Hour"],["day","Day"],["week","Week"]];function Dn(e){return Of.some(([t])=>t===e.range)?e.range:"hour"}function Fn({range:e}){return a`<${Un} label="Time range" options=${Of} param="range" value=${e} />`}
function fs(e,t){return G(be("history",{range:e,...t}),e==="hour"?Ne*2:et)}function Jr(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var x$=30;function Ia(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-x$),0)}function ja({from:e,step:t},n){let o=un()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Ia(n,s),l=u=>(u??[]).slice(r,s),i=u=>l(u.map((f,m)=>f===null?f:f*60/(m===u.length-1?Math.min(o,t):t)));return{times:l(n).map((u,f)=>e+(r+f)*t),cut:l,perMinute:i}}function Af(e){let{times:t,cut:n,
perMinute:o}=ja(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function ds({history:e,backlog:t=!0}){let{data:n}=e,o=bt(()=>n&&Af(n),[n]);if(!n||!o)return a`<div class="plots absent"><${ie} of=${e} /></div>`;if(!n.tracked)return a`<${I}>
			<${re} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:_t,tick:On},r=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],l=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return a`<div class="plots">
		<${Sn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&a`<${Sn} ...${s} title="Backlog" lines=${l} />`}
	</div>`}function ps({history:{data:e}}){let t=bt(()=>e&&Af(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Te,tick:Te,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return a`<div class="plots">
		<${Sn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Sn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ha=["concurrency","rate","group_concurrency","group_rate"],Nf=e=>e.endsWith("rate");function Rf(e,t){let n=e[t];return n?typeof n=="string"?n:`${N(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Lf({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ha.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Rs(i),a`<div class="limit">
		<b>${Rf(t,i)}</b>
		${t[i]!==n[i]&&a`<span class="muted">in place of ${Rf(n,i)}</span>`}
		${e.waits_for===i&&a`<${Re} tone="accent">Reached<//>`}
	</div>`]);return a`<${I} title="Limits" aside="for the whole cluster">
		<${dn} rows=${r} />
		${o&&a`<footer>
			<span>The override ends <${Ae} at=${o} /></span>
			<${wt} verb="End override" act=${async()=>(await Ee("DELETE",ue("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function qf({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let l=Ha.filter(u=>r[u]!=="").map(u=>[u,Nf(u)?r[u].replace(/^0$/,""):Number(r[u])]),i=Number(r.for);return await Ee("\
POST",ue("queues",e,"limits"),{for:i,...Object.fromEntries(l)}),`The limits of ${e} are changed for ${rt(i)}.`},s=Ha.map(r=>a`<${Rn} label=${Rs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Nf(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return a`<${Kn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Ls} />
	<//>`}function Df({queue:e}){return a`<${Kn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Ee("POST",ue("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${rt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ls} />
	<//>`}function Ff({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&a`<span class="muted">resumes <${Ae} at=${o} /></span>`}function Qr({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function If({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Gn(
e),s=G(be("queues",{match:e.match,order:n,limit:ct,offset:o||""}),Oe),r=G("history/queues?range=hour",et),{data:l}=s,i=[["load","Fullest"],["name","A to Z"]],u=e.match?a`<${re} title="No queue has such a name">Try a shorter part of it.<//>`:
a`<${Ba} />`;return a`<${de} title="Queues">
			<${Dt} label="Find a queue" value=${e.match} />
			<${Un} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${I}>
			${!l&&a`<${ie} of=${s} />`}
			${l?.total===0&&u}
			${!!l?.total&&a`
				<${Wa} queues=${l.queues} unserved=${t.unserved} hour=${r.data} />
				<${Jn} from=${o} total=${l.total} />
			`}
		<//>`}function Ba(){return a`<${re} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Kr({queue:e,unserved:t}){if(e.paused)return a`<${Re} tone="warn">Paused<//>`;if(t.includes(e.queue))return a`<${Re} tone="bad">No worker<//>`;if(e.held_until)return a`<${Re} tone="warn">Held<//>`;
let n=e.waits_for;return n&&a`<span class="badge accent" title="Its jobs wait for ${Qn(n)}">
		${Mr(n)}
	</span>`}var jf=e=>e.paused||!!e.held_until;function Wa({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(u=>[u.queue,u])),r=(u,f,m)=>({title:u,style:`number w6 ${m}`,cell:$=>a`<${Nn} n=${Qr(
$)[f]} href=${E("jobs",{queue:$.queue,state:f})}
			label="${u.toLowerCase()} in ${$.queue}" tone=${f==="failed"?"bad":void 0} />`}),l=u=>{let f=s.get(u.queue);return f&&n?.seconds?_t(f.done*60/n.seconds):ke},i=[{title:"Queue",cell:u=>a`<div class="with-badge">
				<a class="row" href=${E("queue",{name:u.queue})}>${u.queue}</a>
				<${Kr} queue=${u} unserved=${t} />
			</div>`},r("Ready","ready",""),!o&&r("Delayed","delayed","medium"),!o&&r("Running","reserved","medium"),r("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:u=>u.waiting_since?
zt(u.waiting_since):a`<span class="faint">${ke}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:l},!o&&{title:"Run p95",style:"number w7 large",cell:u=>Te(s.get(u.queue)?.run_p95??null)},
!o&&ot()&&{title:"Actions",style:"buttons w7 medium",cell:u=>a`<${Cs} kind="queues" name=${u.queue} paused=${jf(u)} style="small" />`}];return a`<${Ke} label="Queues" columns=${i} rows=${e}
		id=${u=>u.queue} />`}function Hf({params:e,overview:t}){let{name:n=""}=e,o=G(ue("queues",n),Oe),s=Dn(e),r=fs(s,{queue:n}),l=Yn({queue:n}),{data:i}=o,u=i&&a`
		<${Kr} queue=${i} unserved=${t.unserved} /><${Ff} queue=${i} />
	`,f=a`<${de} title=${n} above=${["Queues",E("queues")]} badge=${u}>
		${i&&a`
			<${Cs} kind="queues" name=${n} paused=${jf(i)} />
			${t.limits&&a`<${Df} queue=${n} /><${qf} queue=${i} />`}
			<${Fn} range=${s} />
		`}
	<//>`;if(!i)return a`${f}<${ie} of=${o} />`;let m=p=>({value:N(Qr(i)[p]),href:E("jobs",{queue:n,state:p})}),$=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return a`${f}
		<div class="figures">
			<${we} label="Ready" ...${m("ready")} note="wait for ${$}" />
			<${we} label="Oldest wait" value=${i.waiting_since?zt(i.waiting_since):ke}
				note="of those" />
			<${we} label="Delayed" ...${m("delayed")} note="are not due yet" />
			<${we} label="Running" ...${m("reserved")} note="now" />
			<${we} label="Failed" ...${m("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${we} label="Completed" ...${m("completed")} note="are kept" />
		</div>
		<div class="restraints"><${Lf} queue=${i} /><${nu} queue=${i} /></div>
		<${ds} history=${r} />
		<${ps} history=${r} />
		<${Zn} polled=${l} filter=${{queue:n}} />`}var Yr=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Bf(e,t){let n=be("jobs",e),[o,s]=z(Yr(n)),r=he(o),l=he(new AbortController),i=m=>s(r.current=m);async function u(m,$){
l.current.abort();let{signal:p}=l.current=new AbortController;for(let b=m;b.searching;){try{let y=Math.min($-b.jobs.length,4*ct),x=await kn(be("jobs",{...e,limit:y,cursor:b.cursor??""}),p),T=new Set(b.
jobs.map(v=>v.id)),A=[...b.jobs,...x.jobs.filter(v=>!T.has(v.id))];b={of:n,jobs:A,scanned:b.scanned+x.scanned,total:x.total,cursor:x.next_cursor,requests:b.requests+1,searching:x.next_cursor!==null&&A.
length<$}}catch(y){b={...r.current,searching:!1,problem:nt(y)}}if(p.aborted)return;i(b)}}Ie(()=>{i(Yr(n));let m=Bl(async($,p)=>{let{jobs:b,requests:y,searching:x,cursor:T,problem:A}=r.current,v=y<=1&&
!x&&(T===null||b.length>=ct||!!A),P=Math.max(b.length,Ps().rows??0,ct);(p||v&&!Jo(t.current))&&await u(Yr(n),P)},Oe*1.5);return()=>{m(),l.current.abort()}},[n]);let f=o.of===n?o:Yr(n);return Wl(f.searching&&
f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),_r({rows:f.jobs.length+ct}),u(r.current,f.jobs.length+ct)},stop(){l.current.abort(),i({...r.current,searching:!1})}}}var S$={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Wf({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,l=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=G(n?ue("queues",n):"",Oe),u=n?i?.queue===n&&Qr(i):t.jobs,f=o==="failed"&&!s&&ra(e),m=ra(e)?{...e,state:""}:{queue:n,reason:s},$=Yn(f||s?m:void 0),p=he(
null),b=Bf(e,p),y=fn($.data?.reasons.find(({key:P})=>P===s)?.label??""),x=Or(e,y).filter(({key:P})=>P!=="state"),T=n&&i&&a`<${Kr} queue=${i} unserved=${t.unserved} />`,A=l.length===0&&u,v=b.jobs.some(
P=>P.waits_for==="group_hold");return a`<${de} title="Jobs" above=${n&&[n,E("queue",{name:n})]} badge=${T}>
			${n&&r&&t.limits&&a`<${aa} queue=${n} group=${r} held=${v} />`}
			<${eu} filter=${e} reason=${y} />
		<//>
		<${T$} queue=${n} />
		<${Qc} filter=${e} reloadedAt=${t.reloaded_at} />
		${x.length>0&&a`<div class="chips">
			${x.map(({key:P,label:M,value:J})=>a`<a class="chip" href=${_e({[P]:""})} title=${J}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${M}</span>
				<bdi>${J}</bdi>
				<${qt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${_e({state:"",reason:""})} aria-current=${!o}>
				All <span>${A&&N(Object.values(A).reduce((P,M)=>P+M))}</span>
			</a>
			${Object.entries(An).map(([P,M])=>a`
				<a aria-current=${P===o} href=${_e({state:P,reason:P==="failed"?s:""})}>
					${M} <span>${A&&N(A[P])}</span>
				</a>
			`)}
		</nav>
		${f&&($.data?.reasons.length??0)>1&&a`
			<${Zn} polled=${$} filter=${e} most=${4} />
		`}
		<div ref=${p}><${P$} results=${b} state=${o} narrowed=${l.length>0} /></div>`}function T$({queue:e=""}){let[t,n]=z(e),[o,s]=z(!1);Tt(()=>n(e),[e]);let r=G(o?be("queues",{match:t.trim(),order:"load",
limit:20}):"",et);function l(i){i.preventDefault();let{field:u,words:f}=i.target;Go(_e({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return a`<form class="search" role="search" onSubmit=${l}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(S$).map(([i,u])=>a`<option value=${i}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>a`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var M$=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function P$({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:l,total:i,requests:u,problem:f}=e,m=[{title:"Job",cell:b=>a`<${C$} job=${b} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:b=>a`<a class="quiet" href=${_e({queue:b.queue})}>${b.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:b=>Yo(b)?`${b.attempts}/${Yo(b)}`:b.attempts},{title:M$.get(t)??"When",style:"number w7 muted",cell:b=>Sr(b)?"no time-out":a`<${Ae} at=${b.
ended_at??b.reserved_at??b.due_at??b.pushed_at} />`},ot()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:b=>a`<${Cr} job=${b} inRow />`}],$=u>0&&r!==null,p=n?`${Y(o.length,"job")} fo\
und in ${N(l)} of ${N(Math.max(i,l))}`:`${N(o.length)} of ${N(i)}`;return a`<${I}>
		${f&&(nt(f).status===404?a`<${re} title="No queue has this name">
				Look in <a href=${_e({queue:""})}>all queues</a>, or see <a href=${E("queues")}>their names</a>.
			<//>`:a`<${ae} tone="bad">${fe(f.message)}<//>`)}
		${n&&$&&a`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(l/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&a`
			<${Ke} label="Jobs" columns=${m} rows=${o} id=${b=>b.id} />
			<footer>
				<span>${$?p:Y(o.length,"job")}</span>
				${$&&a`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&a`<div class="loading"></div>`}
		${o.length===0&&r===null&&a`<${O$} state=${t} narrowed=${n} />`}
	<//>`}function C$({job:e,withState:t}){let n=bt(()=>xr(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Qn(e.waits_for)}`;return a`<div class="with-badge">
			<a class="row" href=${xt(e)}>${e.name?a`<${tn} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&a`<${Pr} job=${e} />`}
			${e.original_id!==e.id&&a`<${Re}>Retried<//>`}
		</div>
		${n&&a`<p class="arguments">${n}</p>`}
		${e.awaits&&a`<p class="muted"><${Ds} awaits=${e.awaits} /></p>`}
		${(e.group||o)&&a`<p class="grouped muted">
			${e.group&&a`<a class="tag" href=${_e({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&a`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${fn(e.reason)}</p>
		`}`}var E$=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signa\
l."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function O$({state:e,narrowed:t}){if(t)return a`<${re} title="No job matches">
			${e?a`Remove a filter, or <a href=${_e({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=E$.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return a`<${re} title=${n}>${o}<//>`}function Uf({params:{prefix:e,from:t},overview:n}){return n.locks?a`<${de} title="Locks"><${Dt} label="Name begins with" param="prefix" value=${e} /><//>
		<${A$} />
		<${N$} prefix=${e} from=${t} />`:a`<${de} title="Locks" />
			<${I}>
				<${re} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${E("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var zf=.9;function A$(){let{data:e}=G("kv",Oe);if(!e)return a`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,l=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Wt(f.bytes)} of ${Wt(o.bytes)}`})),i=`of at most ${On(o.keys)}`;return a`${l.map(({name:u,share:f})=>f>=zf&&a`<${ae} tone="warn">
			<b>The space for ${u} is ${Ts(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${we} label="Locks held" value=${N(t.keys)} note=${i} />
			<${we} label="Waiting for a lock" value=${N(s)} note="calls on this node" />
			<${we} label="Locks taken" value=${N(r.acquired)}
				note="so far; ${On(r.forced)} freed by force" />
			<${we} label="Values" value=${N(n.keys)} note=${i} />
			${l.map(({name:u,share:f,note:m})=>a`<${we} label="Space used by ${u}"
				value=${Ts(f)} note=${m} tone=${f>=zf?"warn":void 0} />`)}
		</div>`}function N$({prefix:e,from:t}){let n=G(be("locks",{prefix:e,cursor:t,limit:ct}),Oe),o=Ko();if(!n.data)return a`<${I}><${ie} of=${n} /><//>`;let{locks:s,cursor:r,now:l}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:u})=>a`<${q$} name=${u} />`},{title:"Holder",style:"holder",cell:({name:u,origin:f,node:m,owner:$,holder:p})=>a`<${D$} origin=${f} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(m)}</bdi>, owner <bdi>${$}</bdi></p>
				<${F$} state=${p} name=${u} />`},za("Held for","w7",({since:u})=>a`
			<time datetime=${u} title="Since ${Qe(Z(u))}">${zt(u)}</time>
		`),za("Expires","w9",u=>a`<${I$} lock=${u} at=${l} />`),za("Fence","w8 muted",({fence:u})=>a`<span title="Fencing number ${u}">${u}</span>`),ot()&&{title:"Actions",style:"buttons w6",cell:u=>a`<${j$} lock=${u} />`}];
return a`<div class="locks"><${I}>
		${s.length===0?a`<${R$} prefix=${e} paged=${!!(t||r)} />`:a`<${Ke} label="Locks" columns=${i} rows=${s}
				id=${u=>u.name} />`}
		${(t||r)&&a`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&a`<a class="button" href=${_e({from:""})}>First</a>`}
				${r&&a`<a class="button" href=${_e({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function za(e,t,n){return{title:e,style:`number ${t}`,cell:o=>a`<p class="repeated">${e}</p>${n(o)}`}}function R$({prefix:e,paged:t}){return t?a`<${re} title="No lock on this page">They were released, or have expired.<//>`:
e?a`<${re} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${_e({prefix:""})}>all locks</a>.
		<//>`:a`<${re} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Gf="laravel_unique_job:",L$=[[Gf,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function q$({name:e}){let[t,n]=L$.find(([s])=>e.
includes(s))??[];if(!t)return a`<bdi>${Zr(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return a`<bdi><span class="muted">${Zr(o)}</span>${Zr(e.slice(o.length))}</bdi>
		<a class="tag" href=${_e({prefix:o,from:""})}>${n}</a>`}function Zr(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>a`${t}<wbr />`)}function D$({origin:e}){if(!e)return a`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?xt(e):t==="schedule"&&E("schedule",{name:n}),r=a`<${tn} name=${n||o} />`;return a`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?a`<a href=${s}>${r}</a>`:r}
	</div>`}var Vf={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: it is a page of php-fpm, or took the lock over HTTP."}};function F$({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Vf[e]??Vf.unknown,r=e==="ended"&&t.includes(Gf);return a`<p class="holder-state" title=${s}><${Re} tone=${r?"calm":o}>${n}<//></p>`}function I$({lock:{expires_in:e,
tied:t},at:n}){let o=Z(n)+(e??0),s=o-un()<1?"now":`in ${rt(o-un())}`;return a`${e!==null&&a`<span title=${Qe(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&a`<p class="muted">or with its job</p>`}`}function j$({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let l=await Ee("POST","locks/force-release",{name:e,fence:n});return l.
ok?{text:"Released the lock."}:l.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=a`<b><bdi>${Zr(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return a`<${wt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var H$=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Jf=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Qf=e=>G(be("history/names",{range:e}),Ne*2),Kf=(e,t)=>t?_t(e.done*60/t):
ke,Yf=({done:e,failed:t})=>t?`${_t(Math.round(t*1e3/(e+t))/10)}%`:ke;function Zf({params:e,overview:t}){let n=Dn(e),o=Qf(n),s=H$.find(b=>b===e.order)??"done",r=Gn(e),{rows:l=[],other:i=null,seconds:u=0}=o.
data??{},f=l.filter(b=>Qo(b.name||b.queue,e.match)).sort((b,y)=>(y[s]??-1)-(b[s]??-1));i&&!e.match&&f.push(i);let m=(b,y,x)=>({title:b,order:y,style:`number w7 ${x}`,cell:T=>Te(T[y])}),$=[{title:"Name",
cell:b=>b===i?a`<span class="muted">All others</span>`:a`<a class="row"
						href=${E("name",{name:b.name,queue:b.name?"":b.queue,range:e.range})}>
					${b.name?a`<${tn} name=${b.name} />`:a`<span class="muted">Unnamed in </span>${b.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:b=>N(b.done)},{title:"A minute",style:"number w6 large",cell:b=>Kf(b,u)},{title:"Failed",order:"failed",style:"number w6",cell:b=>b===i?N(b.
failed):a`<${Nn} n=${b.failed} tone="bad" label="failed"
					href=${E("jobs",{state:"failed",...Jf(b)})} />`},{title:"Share",style:"number w5 large muted",cell:Yf},m("Wait p50","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Run p50","run_p50","me\
dium"),m("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return a`<${de} title="Names">
			<${Dt} label="Find a name" value=${e.match} />
			<${Fn} range=${n} />
		<//>
		${!t.names&&a`<${ae} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${I}>
			${!o.data&&a`<${ie} of=${o} />`}
			${o.data&&f.length===0&&a`<${re} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&a`
				<${Ke} label="Names" columns=${$} order=${s} rows=${f.slice(r,r+ct)}
					id=${b=>`${b.queue} ${b.name}`} />
				<${Jn} from=${r} total=${f.length} />
			`}
		<//>`}function Xf({params:e}){let{name:t="",queue:n=""}=e,o=Jf(e),s=Dn(e),r=fs(s,o),l=Yn(o),{data:i}=Qf(s),u=i?.rows.find(m=>m.name===t&&(t||m.queue===n)),f=["Names",E("names",{range:e.range})];return a`<${de} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${E("jobs",o)}>Show its jobs</a>
			<${Fn} range=${s} />
		<//>
		<div class="figures">
			<${we} label="Done" value=${u?N(u.done):ke}
				note="${u&&i?Kf(u,i.seconds):0} a minute"
				href=${E("jobs",{state:"completed",...o})} />
			<${we} label="Failed" value=${u?N(u.failed):ke}
				note=${u?.failed?`${Yf(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${E("jobs",{state:"failed",...o})} />
			<${we} label="Wait p50" value=${Te(u?.wait_p50??null)} note="half start sooner" />
			<${we} label="Wait p95" value=${Te(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${we} label="Run p50" value=${Te(u?.run_p50??null)} note="half are quicker" />
			<${we} label="Run p95" value=${Te(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ds} history=${r} backlog=${!1} />
		<${ps} history=${r} />
		<${Zn} polled=${l} filter=${o} />`}var B$={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function ed({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return a`<${I} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>a`<${W$} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&a`<footer>
			<span>${N(t.length)} of ${N(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function W$({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:l,stale:i,receipts:u,trouble:f}=e,m=[[i?"Were waiting":"Waiting",l===null?ke:N(n)],["Refused",l===null?ke:
N(o)],["Oldest row",r===null?ke:rt(r)],["Receipts",N(u)]];return a`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&a`<${Re} tone="warn">${B$[f]??f}<//>`}
			</div>
			<p class="muted"><${z$} outbox=${e} /></p>
		</div>
		<dl>${m.map(([$,p])=>a`<div><dt>${$}</dt><dd>${p}</dd></div>`)}</dl>
		${s&&a`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function z$({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?a`<b>Never swept</b>`:t?a`<b>Not swept for ${rt(e)}</b>, last by <bdi>${n}</bdi>`:a`Swept ${rt(e)} ago by <bdi>${n}</bdi>`}
function*td(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:fe(o)})}var V$=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],U$=["failed","requests","p50","p95"],nd=5;function od({params:e}){let{since:t="1h",route:n=""}=e,o=G(be("pages",{since:t,
route:n}),["reload","1h"].includes(t)?Oe:et),{data:s}=o,r=n?["Pages",E("pages",{since:e.since})]:void 0,l=a`<${de} title=${n||"Pages"} above=${r}>
		${!n&&a`<${Dt} label="Find a route" value=${e.match} />`}
		<${Un} label="Time range" options=${V$} param="since" value=${t} />
	<//>`;return s?a`${l}
		${s.missing.map(({node:i,reason:u})=>a`<${ae} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${fe(u)}
		<//>`)}
		<${id} sums=${s.total} label="Requests" note="since ${Qe(Z(s.since))}" />
		<${G$} pages=${s} params=${e} />
		${s.errors.length>0&&a`<${J$} errors=${s.errors.filter(i=>ld(i,e))} />`}
		<${K$} range=${Q$(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&a`<${Y$} nodes=${s.nodes} />`}`:a`${l}<${ie} of=${o} />`}function sd({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${Y(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return a`<${id} sums=${e} label="Pages" note=${t} href=${E("pages")} />`}function*rd({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:l}){let i=E("pages",{since:"reload"}),u=`in the last ${e/60} minutes`;if(o>0){let f=o<n?N(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${N(
n)} of ${Y(t,"page")} failed ${u}.`,advice:`${f} of them since the last reload${r?`, most often ${Va(r)}`:""}.`}}else if(s>0){let f=`${Y(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${u}.`}}else if(n>0){let f=`${Y(n,"page")} failed ${u}.`;yield{tone:"calm",href:E("pages"),text:f,advice:"None has since the last reload."}}if(l.length>0){let f=`\
The pages of ${Y(l.length,"node")} are not counted here.`;yield{tone:"calm",href:E("pages"),text:f,advice:fe(l[0].reason)}}}var Va=({method:e,route:t})=>`${e} ${t}`,ld=(e,t)=>Qo(Va(e),t.match),ad=({failed:e,
requests:t})=>e?Ts(e/t):ke;function id({sums:e,label:t,note:n,href:o}){return a`<div class="figures four">
		<${we} label=${t} value=${N(e.requests)} note=${n} href=${o} />
		<${we} label="Failed pages" value=${N(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${ad(e)} of them`:"no 5xx"} href=${o} />
		<${we} label="Page time p50" value=${Te(e.p50)} note="half are quicker" href=${o} />
		<${we} label="Page time p95" value=${Te(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var cd=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>N(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?a`<b class="bad">${N(e)}</b>`:a`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:ad},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>Te(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>Te(e.p95)}];function ud({
route:e}){return a`<a class="row route" href=${_e({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function G$({pages:{routes:e,other:t},params:n}){let o=U$.find(i=>i===n.order)??"failed",s=Gn(n),r=e.filter(i=>ld(i,n)).sort((i,u)=>(u[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let l=[{title:"Route",cell:i=>i.route?a`<${ud} route=${i} />`:a`<span class="muted">All others</span>`},...cd];return a`<${I}>
		${r.length===0&&a`<${re} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&a`
			<${Ke} label="Routes" columns=${l} order=${o} rows=${r.slice(s,s+ct)}
				id=${i=>`${i.guessed} ${Va(i)}`} />
			<${Jn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&a`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function J$({errors:e}){let[t,n]=z(!1),o=he(null),s=he(e);if(Jo(o.current)||(s.current=e),e.length===0)return null;let r=e.length>nd&&a`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${N(e.length)}`}
	</button>`;return a`<${I} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,nd)).map(l=>a`<li>
				<div>
					<${Re} tone="bad">${l.status}${l.status<500&&", cut off"}<//>
					<${ud} route=${l} />
					<span class="muted"><${Ae} at=${l.at} /> on <bdi>${l.node}</bdi></span>
				</div>
				<p class=${l.message?"":"muted"}>${l.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function Q$(e){let t=(un()-Z(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function K$({range:e,route:t}){let n=G(be("history/pages",{range:e,route:t}),e==="hour"?Ne*2:et),{data:o}=n,s=bt(()=>o&&
ja(o,o.requests),[o]);if(!o||!s)return a`<div class="plots absent"><${ie} of=${n} /></div>`;let r={times:s.times,marks:o.marks},l=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return a`<div class="plots">
		<${Sn} ...${r} title="Pages a minute" lines=${l} format=${_t} tick=${On} />
		<${Sn} ...${r} title="Page time" lines=${i} format=${Te} tick=${Te} log />
	</div>`}function Y$({nodes:e}){let t=[{title:"Node",cell:n=>a`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>a`<${Ae} at=${n.since} />`},...cd.map(n=>({...n,order:void 0}))];
return a`<${I} title="By node">
		<${Ke} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Z$=4;function dd({overview:e}){let t=G("doctor",et),n=G("notices",et),[o,s]=z(!1),r=eg(e,n.data?.open??[],t.data?.findings??[]),l=r.filter(({tone:y})=>y!=="calm"),i=Math.min(Math.max(l.length,2),Z$),
u=l[0]?.tone??"good",f=l.length?`${Y(l.length,"thing needs","things need")} attention`:"All is well",m=Y(e.nodes.total,"node"),$=Y(e.queues.total,"queue"),p=Y(e.processes.total,"worker process","worke\
r processes"),b=(o?r:r.slice(0,i)).map(({tone:y,text:x,advice:T,href:A})=>a`<li class=${y}>
		<p>${A?a`<a href=${A}>${x}</a>`:a`<b>${x}</b>`} <span class="muted">${T}</span></p>
	</li>`);return a`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${qt} name=${u} />${f}</h2>
			<div class="aside">${m} · ${$} · ${p}</div>
		</header>
		${r.length>0&&a`<ul>${b}</ul>`}
		${r.length>i&&a`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":X$(l.length-i,r.length-Math.max(l.length,i))}
			</button>
		</footer>`}
	</section>`}function X$(e,t){return`Show ${[e>0&&`${e} more`,t>0&&Y(t,"hint")].filter(Boolean).join(", and ")}`}function eg(e,t,n){let o=[...tg(e),...td(e.outboxes),...ng(e,t),...og(e.notes,n)],s=["b\
ad","warn","calm"];return[...rd(e.pages),...o].sort((r,l)=>s.indexOf(r.tone)-s.indexOf(l.tone))}function*tg({nodes:e,ready:t,reason:n,names:o}){let s=E("cluster");e.leader?t||(yield{tone:"bad",href:s,
text:"This node is not ready.",advice:fe(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let r=e.leader?"The others go on w\
ithout it. Start it again, or replace it.":"Start it again.";for(let l of e.down)yield{tone:"bad",href:s,text:`Node ${l} is down.`,advice:r};for(let l of o?e.silent:[])yield{tone:"warn",href:s,text:`N\
ode ${l} does not answer.`,advice:"It may hang, or be overloaded."}}function*ng({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:E("queue",{name:r}),text:`No worker ta\
kes the jobs of ${r}.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let r of t.failing)yield{tone:"warn",href:E("schedule",{name:r}),text:`The schedule ${r} is failing.`,
advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:E("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:r,
subject:l,text:i}of s){let u={tone:"warn",text:fe(i)};if(r==="wait"&&!e.includes(l)){let f=n.limited.find(({queue:m})=>m===l);yield{...u,href:E(l?"queue":"queues",{name:l}),advice:f?`Its jobs wait for\
 ${Qn(f.waits_for)}, so more processes would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(r==="failures")yield{...u,href:E("jobs",{state:"failed",queue:l}),advice:o.failed?
"Mend the cause, then retry them.":"None of them is left."};else if(r==="schedule_missed"){let f=E(l?"schedule":"schedules",{name:l}),$=(l?t.missed.includes(l):t.missed.length>0)?"Back-fill it, if tha\
t work is still needed.":"It goes on with its next slot.";yield{...u,href:f,advice:$}}}if(o.failed>0){let r=`${Y(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:E("jobs",{state:"faile\
d"}),text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:E("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wai\
t until you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:E("queues"),text:`${Y(n.paused_total,"queue")} are p\
aused:`,advice:r}}}var fd=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*og(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.
test(n)||n==="failed pages")&&!(fd.test(s)||r==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:fe(s),advice:fe(r)};else{let l=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{
tone:o==="problem"?"bad":"calm",text:l,advice:`${s}. ${fe(r)}`}}for(let n of e.filter(o=>!fd.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{
tone:"warn",text:fe(o),advice:fe(s)})}}function pd({params:e,overview:t}){let n=Dn(e),o=fs(n),s=G(n==="hour"?"":"history?range=hour",Oe*5),r=o.data?.step===10?o.data:s.data,l=G("queues?order=load&limit=6",Oe*2),i=Yn({}),{jobs:u,oldest:f,processes:m}=t;
return a`<${de} title="Overview"><${Fn} range=${n} /><//>
		<${dd} overview=${t} />
		<div class="figures">
			<${we} label="In" value=${_t(Jr(r,"pushed"))}
				note="jobs a minute" href=${E("names")} />
			<${we} label="Done" value=${_t(Jr(r,"done"))}
				note="jobs a minute" href=${E("jobs",{state:"completed"})} />
			<${we} label="Ready" value=${N(u.ready)}
				note="and ${N(u.delayed)} delayed" href=${E("jobs",{state:"ready"})} />
			<${we} label="Oldest wait" value=${f?zt(f.since):ke}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?E("queue",{name:f.queue}):E("queues")} />
			<${we} label="Running" value=${N(u.reserved)}
				note="on ${Y(m.total,"process","processes")}" href=${E("workers")} />
			<${we} label="Failed" value=${N(u.failed)} tone=${u.failed?"bad":void 0}
				note="${_t(Jr(r,"failed"))} more a minute" href=${E("jobs",{state:"failed"})} />
		</div>
		<${sd} pages=${t.pages} />
		<${ed} list=${t.outboxes} />
		<${ds} history=${o} />
		<div class="halves">
			<${Zn} polled=${i} />
			<${I} title="Fullest queues" aside=${a`<a href=${E("queues")}>All queues</a>`}>
				${!l.data&&a`<${ie} of=${l} />`}
				${l.data?.total===0&&a`<${Ba} />`}
				${!!l.data?.total&&a`
					<${Wa} queues=${l.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${ps} history=${o} />`}function md({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=G(t?ue("schedules",e,"missed"):"",Ne),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let l=Y(o.slots.length,
"slot"),i=s===r?`of ${Qe(Z(s))}`:`from ${Qe(Z(s))} to ${Qe(Z(r))}`,u=async()=>{let{ids:$}=await Ee("POST",be(ue("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${Y($.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${l} of ${e}?`,`Each slot ${i} gets a job, the oldest first.`,"Cancel"],m=a`<${wt} verb="Back-fill ${l}" act=${u} ask=${f} style="primary" />`;return a`<${I} title="Missed slots" aside=${ot()&&
m}>
		<p class="inside">
			${o.more?"The first ":""}${l} ${i} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var hd=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function $d({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Ua=e=>!!(e.failing_since||e.refused||e.uncomputable);function gd({
schedule:e}){return e.paused?a`<${Re} tone="warn">Paused<//>`:Ua(e)&&a`<${Re} tone="bad">Failing<//>`}function bd({schedule:{name:e,queue:t,paused:n},style:o}){return a`<${wt} verb="Run now" of=${e} act=${async()=>{
let{id:r}=await Ee("POST",ue("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:xt({queue:t,id:r})}}} style=${o??"primary"} />
		<${Cs} kind="schedules" name=${e} paused=${n} style=${o} />`}function _d({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${Y(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,l)=>r==="1"?`M${l} 0h1v1h-1z`:"").join("");return a`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function wd({upcoming:e}){let t=e?[32,64].map(n=>`${Ms(e.from+n*e.step)} ${br()}`):[];return a`<span class="hours">${["Now",...t,"+24 h"].map(n=>a`<span>${n}</span>`)}</span>`}function yd({params:e}){
let t=G("schedules",Ne),n=G("schedules/upcoming",et*4),o=Gn(e),s=(t.data?.schedules??[]).filter(u=>Qo(u.name,e.match)).sort((u,f)=>Number(Ua(f)||f.paused)-Number(Ua(u)||u.paused)),l=[{title:"Schedule",
cell:u=>a`<div class="with-badge">
					<a class="row" href=${E("schedule",{name:u.name})}>${u.name}</a>
					<${gd} schedule=${u} />
				</div>
				<p class="arguments">${$d(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,m]=hd.get(u?.outcome??"")??[ke,"faint"];return a`<span class=${m}>${f}</span>
			${u&&a`<p class="muted"><${Ae} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>a`<${Ae} at=${u.next_at} />`},{title:a`<${wd} upcoming=${n.data} />`,style:"quarter medium",cell:u=>a`<${_d} upcoming=${n.
data} name=${u.name} />`},ot()&&{title:"Actions",style:"buttons w11 medium",cell:u=>a`<${bd} schedule=${u} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return a`<${de} title="Schedules"><${Dt} label="Find a schedule" value=${e.
match} /><//>
		<${I}>
			${!t.data&&a`<${ie} of=${t} />`}
			${t.data&&s.length===0&&a`<${re} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&a`
				<${Ke} label="Schedules" columns=${l} rows=${s.slice(o,o+ct)}
					id=${u=>u.name} />
				<${Jn} from=${o} total=${s.length} />
			`}
		<//>`}function vd({params:{name:e=""}}){let t=G("schedules",Ne),n=G(ue("schedules",e,"history"),Oe*2),o=G(`${ue("schedules",e,"next")}?limit=5`,Ne),s=G("schedules/upcoming",et*4),r=Ko(),l=t.data?.schedules.
find(p=>p.name===e),i=l&&a`<${gd} schedule=${l} />`,u=a`<${de} title=${e} above=${["Schedules",E("schedules")]} badge=${i}>
		${l&&a`<${bd} schedule=${l} />`}
	<//>`;if(!l)return a`${u}<${ie} of=${t.data?n:t} />`;let f=n.data?.runs,m=[["Rule",a`<code>${$d(l)}</code>`],["Queue",a`<a href=${E("jobs",{queue:l.queue})}>${l.queue}</a>`],["Fired",N(l.fired)],["Fa\
iled",l.failed>0&&N(l.failed)],["Failing since",l.failing_since&&Qe(Z(l.failing_since))],["Skipped",l.skipped>0&&`${N(l.skipped)}, because a run was not over`],["Missed",l.last_missed_at&&`${N(l.missed)}\
, the last ${gr(l.last_missed_at)}: ${l.missed_reason}`]],$=o.data?.next.map(p=>[Qe(Z(p)),a`<${Ae} at=${p} />`])??[];return a`${u}
		${(l.refused||l.uncomputable)&&a`<${ae} tone="bad">${fe(l.refused||l.uncomputable)}<//>`}
		${l.paused&&a`<${ae} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${md} schedule=${l} />
		<div class="job">
			<${I} title="Runs">
				${!f&&a`<${ie} of=${n} />`}
				${f?.length===0&&a`<${re} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&a`<ol class="timeline">
					${f.map((p,b)=>a`
						<${sg} key=${p.job} run=${p} queue=${l.queue} nameOf=${r} open=${b===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${I} title="Details"><${dn} rows=${m} /><//>
				<${I} title="The next 24 hours">
					<div class="inside">
						<${_d} upcoming=${s.data} name=${e} />
						<${wd} upcoming=${s.data} />
					</div>
					<${dn} rows=${$} />
					${o.data?.next.length===0&&a`<${re} title="No further run">
						${l.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function sg({run:e,queue:t,open:n,nameOf:o}){let[s,r]=hd.get(e.outcome)??[e.outcome,"calm"],l=e.started_at??e.slot,i=[e.ended_at&&`after ${Te(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return a`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${xt({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${l&&a`<span class="muted">${Qe(Z(l))}</span>`}
		</header>
		${e.outcome!=="ok"&&a`<${Fs} text=${e.reason||e.cut_off} open=${n} />`}
		<${na} text=${e.output} open=${n} />
	</li>`}var Ga=`pogod wanted ${location.pathname}`,rg=10*6e4;function lg(e){bo(t=>t.setItem(Ga,`${Date.now()} ${e}`))}function ag(){let[,e,t=""]=/^(\d+) (.*)$/.exec(bo(n=>n.getItem(Ga))??"")??[];return bo(n=>n.
removeItem(Ga)),Date.now()-Number(e)<rg?t:""}function kd({address:{view:e,params:t},onDone:n}){let[o,s]=z({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Zi(i),await n();let u=ag();
e==="sign-in"&&$o(t.view?`#/${t.view}`:u||E(""))}catch(u){s({busy:!1,refusal:fe(nt(u).message)})}}Ie(()=>{e!=="sign-in"&&lg(E(e,t))},[e,t]),Ie(()=>{e!=="sign-in"||!t.code||($o(E("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function l(i){i.preventDefault();let u=new FormData(i.target).get("token");o.busy||r({token:String(u).trim()})}return a`<main class="alone" aria-busy=${o.busy}>
		<img src=${Ul} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&a`<${ae} tone="bad">${o.refusal}<//>`}</div>
		${We.tokens&&a`<form onSubmit=${l}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${We.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!We.tokens&&a`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${$r()&&!o.busy&&a`<p><a href=${E("")}>Go on as ${We.name}</a></p>`}
	</main>`}var to=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function ig({view:e,params:t}){return new Map([["pages",to("since","route","match","order","from")],["jobs",Yc],["queues",to("match","order","from")],
["names",to("match","order","from","range")],["name",to(t.name?"name":"queue","range")],["batches",to("match","from")],["schedules",to("match","from")],["locks",to("prefix","from")],["channels",to("ap\
p","match")]]).get(e)}function cg(e){let t=ig(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,
why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,
why:`must be ${r.join(" or ")}`}}}function xd({address:e,children:t}){let n=cg(e);return n?a`<${de} title="Not understood" />
		<${I}><${re} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${_e({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${E("")}>begin at the overview</a>.
		<//><//>`:t}var ms=e=>e.max_processes>e.processes;function Sd(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ms):[]}function Td({scaling:e,range:t}){let n=G(be("history/processes",{range:t}),t==="hour"?Ne*2:et),{data:o}=n;return o?a`<div class="plots">
		${e.map(s=>a`<${ug} key=${s.host} of=${s} history=${o} />`)}
	</div>`:a`<div class="plots absent"><${ie} of=${n} /></div>`}function ug({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=bt(()=>{let i=s.hosts.find(({name:$})=>$===e);if(!i)return;
let u=Ia(i.processes,i.processes.length),f=i.processes.map(($,p)=>s.from+p*s.step).slice(u),m=[{label:"Processes",colour:"accent",values:i.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:m}},[s,n,o]),l=i=>Number.isInteger(i)?String(
i):"";return r&&a`<${Sn} ...${r} title=${t} marks=${s.marks} format=${_t} tick=${l} />`}function Md({params:e}){let t=G("nodes",Oe),n=t.data?.nodes,o=Sd(n?.find(r=>r.self)?.report),s=Dn(e);return a`<${de} title="Workers">${o.length>0&&a`<${Fn} range=${s} />`}<//>
		${!n&&a`<${ie} of=${t} />`}
		${n?.map(r=>a`
			${n.length>1&&a`<h2 class="part">${Es(r)}</h2>`}
			${r.self&&o.length>0&&a`<${Td} scaling=${o} range=${s} />`}
			<${fg} key=${r.id} node=${r} />
		`)}`}function fg({node:e}){let{report:t}=e;if(!t)return a`<${ae} tone=${e.up?"warn":"bad"}>
			${e.up?fe(e.error):`Node ${Es(e)} is down.`}
		<//>`;let n=t.workers.filter(s=>s.processes>0),o=t.workers.filter(s=>s.processes===0).flatMap(s=>s.list);return a`
		${n.length===0&&a`<${I}>
			<${re} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(s=>a`<${pg} key=${s.name} worker=${s} />`)}
		</div>
		<${hg} report=${t} />
		${o.length>0&&a`<${I} title="Runs of schedules, and workers that pogod has not started">
			<${Pd} label="Other processes" list=${o} />
		<//>`}
	`}var dg=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Pd({label:e,list:t}){return a`<${Ke} label=${e} columns=${[{title:"Process",style:"w\
6 muted",cell:({pid:s})=>s||ke},{title:"Job",cell:({job:s,state:r})=>s?a`<div class="with-badge">
					<a class="row" href=${xt(s)}>
						${s.name?a`<${tn} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&a`<${Re} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:a`<span class="muted">${dg.get(r)??r}</span>`},{title:"Running",style:"number w6",cell:({job:s})=>s&&zt(s.since)},{title:"Stack",style:"buttons to-stack",cell:({job:s})=>s&&a`<a aria-label="Stack of job ${s.
id}"
				href=${E("job",{queue:s.queue,id:s.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function pg({worker:e}){let t=a`${e.name} ${e.stalled&&a`<${Re} tone="bad">Stalled<//>`}`,
n=Math.max(e.processes,e.list.length),o=ms(e)?` \xB7 ${Cd(e)} processes`:"";return a`<${I} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(s=>a`<a class="tag" href=${E("queue",{name:s})}>${s}</a>`)}
			${e.queues.length>12&&a`
				<span class="muted">and ${Y(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Pd} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&a`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${Ae} at=${e.last_error_at} />: ${fn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var Cd=e=>ms(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,mg=e=>ms(e)?e.current_processes:e.processes;function hg({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",
style:"number w6",cell:r=>`${r.running} of ${mg(r)}`},o.some(ms)&&{title:"Processes",style:"number w7 small",cell:Cd},{title:"Waiting",style:"number w6",cell:r=>N(r.queued)},{title:"Served",style:"num\
ber w8 small",cell:r=>N(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?ke:N(r)}];return o.length>0&&a`<${I}>
		<${Ke} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var $g=new Map([["",[pd,""]],["pages",[od,"pages","route"]],["queues",[If,"queues"]],["queue",[Hf,"queues","name"]],["jobs",[Wf,"jobs"]],["job",[jc,"jobs","queue","id"]],["names",[Zf,"names"]],["name",
[Xf,"names","name","queue"]],["batches",[gc,"batches"]],["schedules",[yd,"schedules"]],["schedule",[vd,"schedules","name"]],["locks",[Uf,"locks"]],["workers",[Md,"workers"]],["channels",[bc,"channels"]],
["cluster",[_c,"cluster"]]]);function gg(){let e=ec(),[t,n]=z({}),o=he(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Dl()})}catch(r){let l=nt(r);n(i=>({data:[401,403].includes(l.
status)?void 0:i.data,problem:l})),setTimeout(s,Ne)}o.current=!1}}return Ie(()=>{s(),ho.addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!$r()||e.view==="sign-in"?a`<${kd} address=${e} onDone=${s} />`:
a`<${bg} address=${e} onSignOut=${s} />`:a`<main class="alone" aria-busy=${!t.problem}><${ie} of=${t} /></main>`}function bg({address:e,onSignOut:t}){let{view:n,params:o}=e,s=G("overview",Oe),{data:r,
problem:l}=s;Ie(()=>r&&nc(r.at),[r]),lc(),wg();let[i,u,...f]=$g.get(n)??[yg,"none"],m=JSON.stringify([n,f.map(y=>o[y])]),$=rc(e,m),p=r&&!l&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?a`<${_g} key=${m}>
			<${xd} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:a`<${ie} of=${s} />`;return a`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${pc} entry=${u} overview=${r} away=${!!l} onSignOut=${t} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${r&&l&&a`<${ae} tone="bad">
					<b>${fe(l.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${p&&a`<${ae} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${fc} />`}function _g({children:e}){let[t]=Qi(n=>reportError(n));return t?a`<${ae} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function wg(){Tt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Go(E("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function yg(){return a`<${de} title="Not found" />
		<${I}><${re} title="No view has this address">Begin at <a href=${E("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Ii(a`<${gg} />`,document.body);
