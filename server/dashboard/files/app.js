var ql,Se,ji,_f,Pn,Li,Ii,Wi,Qs,Pl,sl,zi,Zs,Ks,Ys,bf,Ol={},Rl=[],wf=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Fl=Array.isArray;function bn(e,t){for(var n in t)e[n]=t[n];return e}
function Xs(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function er(e,t,n){var o,l,s,r={};for(s in t)s=="key"?o=t[s]:s=="ref"?l=t[s]:r[s]=t[s];if(arguments.length>2&&(r.children=arguments.length>3?
ql.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(s in e.defaultProps)r[s]===void 0&&(r[s]=e.defaultProps[s]);return Dl(e,r,o,l,null)}function Dl(e,t,n,o,l){var s={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:l??++ji,__i:-1,__u:0};return l==null&&Se.vnode!=null&&Se.vnode(s),s}function Hl(e){return e.children}function Nl(e,t){this.props=e,this.context=t}function Qn(e,t){if(t==null)return e.__?Qn(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?Qn(e):null}function yf(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],l=[],s=bn({},t);s.__v=t.__v+1,Se.vnode&&Se.vnode(s),tr(e.__P,s,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??Qn(t),!!(32&t.__u),l),s.__v=t.__v,s.__.__k[s.__i]=s,Ji(o,s,l),t.__e=t.__=null,s.__e!=n&&Bi(s)}}function Bi(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Bi(e)}function qi(e){(!e.__d&&(e.__d=!0)&&Pn.push(e)&&!Ll.__r++||Li!=Se.debounceRendering)&&((Li=Se.debounceRendering)||Ii)(Ll)}function Ll(){
try{for(var e,t=1;Pn.length;)Pn.length>t&&Pn.sort(Wi),e=Pn.shift(),t=Pn.length,yf(e)}finally{Pn.length=Ll.__r=0}}function Vi(e,t,n,o,l,s,r,u,a,f,$){var g,p,_,x,k,A,P=o&&o.__k||Rl,y=t.length;for(a=vf(n,
t,P,a,y),g=0;g<y;g++)(_=n.__k[g])!=null&&(p=_.__i!=-1&&P[_.__i]||Ol,_.__i=g,A=tr(e,_,p,l,s,r,u,a,f,$),x=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&nr(p.ref,null,_),$.push(_.ref,_.__c||x,_)),k==null&&x!=null&&
(k=x),4&_.__u?(a=Ui(_,a,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&A!==void 0?a=A:x&&(a=x.nextSibling),_.__u&=-7);return n.__e=k,a}function vf(e,t,n,o,l){var s,r,u,a,f,$=n.length,g=$,p=0;for(e.
__k=new Array(l),s=0;s<l;s++)(r=t[s])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[s]=Dl(null,r,null,null,
null):Fl(r)?r=e.__k[s]=Dl(Hl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[s]=Dl(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[s]=r,a=s+p,r.__=e,r.__b=e.__b+1,u=null,(f=r.__i=
xf(r,n,a,g))!=-1&&(g--,(u=n[f])&&(u.__u|=2)),u==null||u.__v==null?(f==-1&&(l>$?p--:l<$&&p++),typeof r.type!="function"&&(r.__u|=4)):f!=a&&(f==a-1?p--:f==a+1?p++:(f>a?p--:p++,r.__u|=4))):e.__k[s]=null;
if(g)for(s=0;s<$;s++)(u=n[s])!=null&&(2&u.__u)==0&&(u.__e==o&&(o=Qn(u)),Ki(u,u));return o}function Ui(e,t,n){var o,l;if(typeof e.type=="function"){for(o=e.__k,l=0;o&&l<o.length;l++)o[l]&&(o[l].__=e,t=
Ui(o[l],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=Qn(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function xf(e,t,n,o){var l,s,r,u=e.key,a=e.type,f=t[n],$=f!=null&&(2&f.__u)==0;if(f===null&&u==null||$&&u==f.key&&a==f.type)return n;if(o>($?1:0)){for(l=n-1,s=n+1;l>=0||s<t.length;)if((f=t[r=l>=0?l--:
s++])!=null&&(2&f.__u)==0&&u==f.key&&a==f.type)return r}return-1}function Fi(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||wf.test(t)?n:n+"px"}function Al(e,t,n,o,l){var s,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Fi(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Fi(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")s=t!=(t=t.replace(zi,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+s]=n,n?o?n[sl]=o[sl]:(n[sl]=Zs,e.addEventListener(t,s?Ys:
Ks,s)):e.removeEventListener(t,s?Ys:Ks,s);else{if(l=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Hi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Pl]==null)t[Pl]=Zs++;else if(t[Pl]<n[sl])return;return n(Se.event?Se.event(t):t)}}}function tr(e,t,n,o,l,s,r,u,a,f){
var $,g,p,_,x,k,A,P,y,R,M,D,C,K,G,Z,z=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(a=!!(32&n.__u),s=[u=t.__e=n.__e]),($=Se.__b)&&$(t);e:if(typeof z=="function"){g=r.length;try{if(y=t.props,
R=z.prototype&&z.prototype.render,M=($=z.contextType)&&o[$.__c],D=$?M?M.props.value:$.__:o,n.__c?P=(p=t.__c=n.__c).__=p.__E:(R?t.__c=p=new z(y,D):(t.__c=p=new Nl(y,D),p.constructor=z,p.render=kf),M&&M.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),R&&p.__s==null&&(p.__s=p.state),R&&z.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=bn({},p.__s)),bn(p.__s,z.getDerivedStateFromProps(
y,p.__s))),x=p.props,k=p.state,p.__v=t,_)R&&z.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),R&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(R&&
z.getDerivedStateFromProps==null&&y!==x&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(y,D),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(y,p.__s,D)===!1){
t.__v!=n.__v&&(p.props=y,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),Rl.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&r.push(p),u=Qn(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(y,p.__s,D),R&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(x,k,A)})}if(p.context=D,p.props=y,p.__P=e,p.__e=!1,C=Se.__r,K=0,R)p.state=p.__s,p.__d=!1,
C&&C(t),$=p.render(p.props,p.state,p.context),Rl.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,C&&C(t),$=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++K<25);p.state=p.__s,p.getChildContext!=
null&&(o=bn(bn({},o),p.getChildContext())),R&&!_&&p.getSnapshotBeforeUpdate!=null&&(A=p.getSnapshotBeforeUpdate(x,k)),G=$!=null&&$.type===Hl&&$.key==null?Qi($.props.children):$,u=Vi(e,Fl(G)?G:[G],t,n,
o,l,s,r,u,a,f),p.base=t.__e,t.__u&=-161,p.__h.length&&r.push(p),P&&(p.__E=p.__=null)}catch(E){if(r.length=g,t.__v=null,a||s!=null){if(E.then){for(t.__u|=a?160:128;u&&u.nodeType==8&&u.nextSibling;)u=u.
nextSibling;s!=null&&(s[s.indexOf(u)]=null),t.__e=u}else if(s!=null)for(Z=s.length;Z--;)Xs(s[Z])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||Gi(t),Se.__e(E,t,n)}}else s==null&&t.__v==n.__v?
(t.__k=n.__k,t.__e=n.__e):u=t.__e=Sf(n.__e,t,n,o,l,s,r,a,f);return($=Se.diffed)&&$(t),128&t.__u?void 0:u}function Gi(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Gi))}function Ji(e,t,n){for(var o=0;o<
n.length;o++)nr(n[o],n[++o],n[++o]);Se.__c&&Se.__c(t,e),e.some(function(l){try{e=l.__h,l.__h=[],e.some(function(s){s.call(l)})}catch(s){Se.__e(s,l.__v)}})}function Qi(e){return typeof e!="object"||e==
null||e.__b>0?e:Fl(e)?e.map(Qi):e.constructor!==void 0?null:bn({},e)}function Sf(e,t,n,o,l,s,r,u,a){var f,$,g,p,_,x,k,A=n.props||Ol,P=t.props,y=t.type;if(y=="svg"?l="http://www.w3.org/2000/svg":y=="ma\
th"?l="http://www.w3.org/1998/Math/MathML":l||(l="http://www.w3.org/1999/xhtml"),s!=null){for(f=0;f<s.length;f++)if((_=s[f])&&"setAttribute"in _==!!y&&(y?_.localName==y:_.nodeType==3)){e=_,s[f]=null;break}}
if(e==null){if(y==null)return document.createTextNode(P);e=document.createElementNS(l,y,P.is&&P),u&&(Se.__m&&Se.__m(t,s),u=!1),s=null}if(y==null)A===P||u&&e.data==P||(e.data=P);else{if(s=y=="textarea"&&
P.defaultValue!=null?null:s&&ql.call(e.childNodes),!u&&s!=null)for(A={},f=0;f<e.attributes.length;f++)A[(_=e.attributes[f]).name]=_.value;for(f in A)_=A[f],f=="dangerouslySetInnerHTML"?g=_:f=="childre\
n"||f in P||f=="value"&&"defaultValue"in P||f=="checked"&&"defaultChecked"in P||Al(e,f,null,_,l);for(f in P)_=P[f],f=="children"?p=_:f=="dangerouslySetInnerHTML"?$=_:f=="value"?x=_:f=="checked"?k=_:u&&
typeof _!="function"||A[f]===_||Al(e,f,_,A[f],l);if($)u||g&&($.__html==g.__html||$.__html==e.innerHTML)||(e.innerHTML=$.__html),t.__k=[];else if(g&&(e.innerHTML=""),Vi(t.type=="template"?e.content:e,Fl(
p)?p:[p],t,n,o,y=="foreignObject"?"http://www.w3.org/1999/xhtml":l,s,r,s?s[0]:n.__k&&Qn(n,0),u,a),s!=null)for(f=s.length;f--;)Xs(s[f]);u&&y!="textarea"||(f="value",y=="progress"&&x==null?e.removeAttribute(
"value"):x!=null&&(x!==e[f]||y=="progress"&&!x||y=="option"&&x!=A[f])&&Al(e,f,x,A[f],l),f="checked",k!=null&&k!=e[f]&&Al(e,f,k,A[f],l))}return e}function nr(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(l){Se.__e(l,n)}}function Ki(e,t,n){var o,l;if(Se.unmount&&Se.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||nr(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(s){Se.__e(s,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&Ki(o[l],t,n||typeof e.type!="function");n||
Xs(e.__e),e.__c=e.__=e.__e=void 0}function kf(e,t,n){return this.constructor(e,n)}function Yi(e,t,n){var o,l,s,r;t==document&&(t=document.documentElement),Se.__&&Se.__(e,t),l=(o=typeof n=="function")?
null:n&&n.__k||t.__k,s=[],r=[],tr(t,e=(!o&&n||t).__k=er(Hl,null,[e]),l||Ol,Ol,t.namespaceURI,!o&&n?[n]:l?null:t.firstChild?ql.call(t.childNodes):null,s,!o&&n?n:l?l.__e:t.firstChild,o,r),Ji(s,e,r),e.props.
children=null}ql=Rl.slice,Se={__e:function(e,t,n,o){for(var l,s,r;t=t.__;)if((l=t.__c)&&!l.__)try{if((s=l.constructor)&&s.getDerivedStateFromError!=null&&(l.setState(s.getDerivedStateFromError(e)),r=l.__d),l.componentDidCatch!=
null&&(l.componentDidCatch(e,o||{}),r=l.__d),r)return l.__E=l}catch(u){e=u}throw e}},ji=0,_f=function(e){return e!=null&&e.constructor===void 0},Nl.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=bn({},this.state),typeof e=="function"&&(e=e(bn({},n),this.props)),e&&bn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),qi(this))},Nl.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),qi(this))},Nl.prototype.render=Hl,Pn=[],Ii=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Wi=function(e,t){return e.__v.
__b-t.__v.__b},Ll.__r=0,Qs=Math.random().toString(8),Pl="__d"+Qs,sl="__a"+Qs,zi=/(PointerCapture)$|Capture$/i,Zs=0,Ks=Hi(!1),Ys=Hi(!0),bf=0;var Kn,Re,or,Zi,Il=0,ra=[],Ie=Se,Xi=Ie.__b,ea=Ie.__r,ta=Ie.diffed,na=Ie.__c,oa=Ie.unmount,la=Ie.__;function rl(e,t){Ie.__h&&Ie.__h(Re,e,Il||t),Il=0;var n=Re.__H||(Re.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function ee(e){return Il=1,Mf(aa,e)}function Mf(e,t,n){var o=rl(Kn++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):aa(void 0,t),function(u){var a=o.__N?o.__N[0]:o.__[0],f=o.t(a,u);a!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Re,!Re.__f)){var l=function(u,a,f){if(!o.__c.__H)return!0;var $=!1,g=o.__c.props!==u;if(o.__c.__H.__.some(function(_){if(_.__N){$=!0;var x=_.__[0];_.__=
_.__N,_.__N=void 0,x!==_.__[0]&&(g=!0)}}),s){var p=s.call(this,u,a,f);return $?p||g:p}return!$||g};Re.__f=!0;var s=Re.shouldComponentUpdate,r=Re.componentWillUpdate;Re.componentWillUpdate=function(u,a,f){
if(this.__e){var $=s;s=void 0,l(u,a,f),s=$}r&&r.call(this,u,a,f)},Re.shouldComponentUpdate=l}return o.__N||o.__}function kt(e,t){var n=rl(Kn++,3);!Ie.__s&&sr(n.__H,t)&&(n.__=e,n.u=t,Re.__H.__h.push(n))}
function je(e,t){var n=rl(Kn++,4);!Ie.__s&&sr(n.__H,t)&&(n.__=e,n.u=t,Re.__h.push(n))}function Ee(e){return Il=5,en(function(){return{current:e}},[])}function en(e,t){var n=rl(Kn++,7);return sr(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function ia(e){var t=rl(Kn++,10),n=ee();return t.__=e,Re.componentDidCatch||(Re.componentDidCatch=function(o,l){t.__&&t.__(o,l),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Tf(){for(var e;e=ra.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(jl),t.__h.some(lr),t.__h=[]}catch(n){t.__h=[],Ie.__e(n,e.__v)}}}Ie.__b=function(e){Re=null,Xi&&Xi(e)},Ie.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),la&&la(e,t)},Ie.__r=function(e){ea&&ea(e),Kn=0;var t=(Re=e.__c).__H;t&&(or===Re?(t.__h=[],Re.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(jl),t.__h.some(lr),t.__h=[],Kn=0)),or=Re},Ie.diffed=function(e){ta&&ta(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(ra.push(t)!==1&&Zi===Ie.requestAnimationFrame||((Zi=Ie.requestAnimationFrame)||
Ef)(Tf)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),or=Re=null},Ie.__c=function(e,t){t.some(function(n){try{n.__h.some(jl),n.__h=n.__h.filter(function(o){return!o.__||lr(o)})}catch(o){t.
some(function(l){l.__h&&(l.__h=[])}),t=[],Ie.__e(o,n.__v)}}),na&&na(e,t)},Ie.unmount=function(e){oa&&oa(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{jl(o)}catch(l){t=l}}),n.__H=void 0,t&&
Ie.__e(t,n.__v))};var sa=typeof requestAnimationFrame=="function";function Ef(e){var t,n=function(){clearTimeout(o),sa&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);sa&&(t=requestAnimationFrame(
n))}function jl(e){var t=Re,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Re=t}function lr(e){var t=Re;e.__c=e.__(),Re=t}function sr(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function aa(e,t){return typeof t=="function"?t(e):t}var ua=new URL("../../api/v1/",import.meta.url),rr=`pogod ${ua.pathname}`,Cf=1e4,Zn=new EventTarget,Ce={name:"",role:"",session:!1,tokens:!1},Yn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ct(e){return e instanceof Yn?e:new Yn(0,String(e))}function zl(){return Ce.role==="read"||Lt()}function Lt(){return Ce.role==="operate"||Ce.role==="admin"}function We(e,t){
let o=Object.entries(t).filter(([,l])=>l!==void 0&&l!=="").map(([l,s])=>`${l}=${encodeURIComponent(String(s))}`).join("&");return o?`${e}?${o}`:e}function Ge(...e){return e.map(encodeURIComponent).join(
"/")}function Dn(e,t){let n=AbortSignal.timeout(Cf);return ir("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Mt(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await ir(e,t,o)}catch(l){
if(ct(l).status!==419)throw l;return await cr(),ir(e,t,o)}}function Bl(){Zn.dispatchEvent(new Event("change"))}async function ir(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Yn(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),l=ar();l&&o.set("Authorization",`Bearer ${l}`),e!=="GET"&&(o.set("Content-Type","application/json"),Ce.csrf_token&&o.
set("X-CSRF-TOKEN",Ce.csrf_token));let s;try{s=await fetch(new URL(t,ua),{...n,method:e,headers:o})}catch{let a=e==="GET"?"":" The change may have been made: look before you try again.";throw new Yn(0,
`The node does not answer.${a}`)}let r=await s.json().catch(()=>{});if(s.ok&&(r!==void 0||s.status===204))return r;[401,403].includes(s.status)&&t!=="session"&&Zn.dispatchEvent(new Event("refused"));let u=r?.
detail??r?.message??`The answer (${s.status}) is not one of pogod's.`;throw new Yn(s.status,u,r?.count)}var Wl="";function ar(){try{return localStorage.getItem(rr)??Wl}catch{return Wl}}function ur(e){
Wl="";try{e?localStorage.setItem(rr,e):localStorage.removeItem(rr)}catch{Wl=e}}async function cr(){let e=ar();try{Ce=await Dn("session")}catch(t){if(ct(t).status!==401||!e)throw t;ar()===e&&ur(""),Ce=
await Dn("session")}return Ce}async function ca(e){let t=await Mt("POST","session",e);ur(t.secret)}async function fa(){try{await Mt("DELETE","session")}finally{ur("")}}function F(e,t={}){return We(`#/${e}`,t)}function Ut({queue:e,id:t}){return F("job",{queue:e,id:t})}function fr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function st(e){let{view:t,params:n}=fr();return F(t,{...n,...e})}function Vl(e){location.hash=e}function Xn(e){location.replace(e)}function da(){let[e,t]=ee(fr);return kt(
()=>{let n=()=>t(fr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function il(e){let t;return()=>t??=e()}var Af=il(()=>new Intl.NumberFormat("en")),Pf=il(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Df=il(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit"})),Nf=il(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Of=il(()=>new Intl.DateTimeFormat(
"en-GB",{weekday:"short",day:"numeric"})),Le="\u2013",V=e=>Af().format(e),Ul=e=>Pf().format(e);function Tt(e){return e===null?Le:e>0&&e<.01?"<0.01":e>=100?V(Math.round(e)):String(Number(e.toFixed(e>=10?
1:2)))}function ie(e,t,n=`${t}s`){return`${V(e)} ${e===1?t:n}`}function Nn(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Tt(e/1024**t)} ${["B","KiB","MiB","GiB","TiB"][t]}`}function ze(e){
return e===null?Le:e<.001?"<1 ms":e<.9995?`${Tt(Math.round(e*1e4)/10)} ms`:e<59.95?`${Tt(Math.round(e*10)/10)} s`:Ao(Math.round(e))}function Ao(e){let t=Math.max(Math.floor(e),0),n=(o,l,s,r)=>{let u=Math.
floor(t%o/s);return`${Math.floor(t/o)} ${l}${u&&t<10*o?` ${u} ${r}`:""}`};return t<60?`${t} s`:t<3600?n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var dr=0;function pa(e){let t=Date.
parse(e)-Date.now();Math.abs(t-dr)>3e3&&(dr=t)}var Gl=()=>(Date.now()+dr)/1e3,Et=e=>Date.parse(e)/1e3,tn=e=>Ao(Gl()-Et(e));function Jl(e){let t=Gl()-Et(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?
`${Ao(t).split(" ",2).join(" ")} ago`:`in ${Ao(t>-60?-t:Math.floor(-t/60)*60)}`}var pn=e=>Df().format(e*1e3),al=e=>Nf().format(e*1e3),ma=e=>Of().format(e*1e3);function we(e){let t=/^(?!pogo)[a-z]+[ ,]/.
test(e)?e[0].toUpperCase()+e.slice(1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function On(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:\d+$)/," in ")}function ha(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:{output:e.
slice(0,t),reason:e.slice(t)}}var eo={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Be=2e3,ft=5e3,ht=15e3;function pr(e,t){let n=new AbortController,o=0;async function l(u){clearTimeout(o),n.abort();let{signal:a}=n=new AbortController;(u||!document.hidden)&&await e(a,u),a.aborted||
(o=setTimeout(l,t,!1))}let s=()=>l(!0),r=()=>document.hidden||l(!1);return Zn.addEventListener("change",s),document.addEventListener("visibilitychange",r),l(!0),()=>{clearTimeout(o),n.abort(),Zn.removeEventListener(
"change",s),document.removeEventListener("visibilitychange",r)}}var Rf=0;function mr(e){je(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Rf+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function te(e,t){let[n,o]=ee({});return mr(e!==""&&n.path!==e),je(()=>{if(e)return pr(async l=>{try{let s=await Dn(e,l);l.aborted||o({path:e,data:s})}catch(s){if(l.aborted)return;
let r=ct(s);o(u=>({path:e,data:u.path===e?u.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function $a(){let[,e]=ee(0);je(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Ql(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var _a=function(e,t,n,o){var l;t[0]=0;for(var s=1;s<t.length;s++){var r=t[s++],u=t[s]?(t[0]|=r?1:2,n[t[s++]]):t[++s];r===3?o[0]=u:r===4?o[1]=Object.assign(o[1]||{},u):r===5?(o[1]=o[1]||{})[t[++s]]=u:r===
6?o[1][t[++s]]+=u+"":r?(l=e.apply(u,_a(e,u,n,["",null])),o.push(l),u[0]?t[0]|=2:(t[s-2]=0,t[s]=l)):o.push(u)}return o},ga=new Map;function ba(e){var t=ga.get(this);return t||(t=new Map,ga.set(this,t)),
(t=_a(this,t.get(e)||(t.set(e,t=(function(n){for(var o,l,s=1,r="",u="",a=[0],f=function(p){s===1&&(p||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?a.push(0,p,r):s===3&&(p||r)?(a.push(3,p,r),s=2):s===2&&r===
"..."&&p?a.push(4,p,0):s===2&&r&&!p?a.push(5,0,!0,r):s>=5&&((r||!p&&s===5)&&(a.push(s,0,r,l),s=6),p&&(a.push(s,p,0,l),s=6)),r=""},$=0;$<n.length;$++){$&&(s===1&&f(),f($));for(var g=0;g<n[$].length;g++)
o=n[$][g],s===1?o==="<"?(f(),a=[a],s=3):r+=o:s===4?r==="--"&&o===">"?(s=1,r=""):r=o+r[0]:u?o===u?u="":r+=o:o==='"'||o==="'"?u=o:o===">"?(f(),s=1):s&&(o==="="?(s=5,l=r,r=""):o==="/"&&(s<5||n[$][g+1]===
">")?(f(),s===3&&(a=a[0]),s=a,(a=a[0]).push(2,0,s),s=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),s=2):r+=o),s===3&&r==="!--"&&(s=4,a=a[0])}return f(),a})(e)),t),arguments,[])).length>1?t:t[0]}var d=ba.bind(er);var Lf={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l\
6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",workers:"M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.0\
1M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12\
A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"\
M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Ct({name:e}){return d`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Lf[e]} /></svg>`}var hr=()=>{},wa=()=>{};function $r(e){wa({content:e})}function ya(){let[e,t]=ee(void 0),[n,o]=ee(void 0),l=Ee(null);[hr,wa]=[t,o],kt(()=>{let u=e&&!e.bad?setTimeout(t,8e3,void 0):0;return()=>clearTimeout(
u)},[e]);let s=()=>l.current?.close();return je(()=>(n&&l.current?.showModal(),addEventListener("hashchange",s),()=>removeEventListener("hashchange",s)),[n]),d`<dialog ref=${l} aria-labelledby="question" onClose=${()=>l.
current?.open||o(void 0)}>${n?.content(s)}</dialog>
		<div class="messages" role="status">
			${e&&d`<div class="message ${e.bad?"bad":""}">
				<${Ct} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&d`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Ct} name="close" />
				</button>
			</div>`}
		</div>`}function wn({verb:e,of:t,act:n,ask:o,style:l,children:s}){let[r,u]=ee(!1);if(!Lt())return null;async function a(){if(!r){u(!0);try{hr(await n())}catch($){hr({text:we(ct($).message),bad:!0})}
u(!1),Bl()}}let f=$=>d`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${$}>Keep it</button>
			<button class="danger" onClick=${()=>($(),a())}>${e}</button>
		</div>`;return d`<button class=${l} aria-label=${t&&`${e} ${t}`} title=${s?e:void 0}
			aria-disabled=${r} onClick=${o?()=>$r(f):a}>
		${s??e}
	</button>`}function ul({kind:e,name:t,paused:n,style:o}){return d`<${wn} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Mt("POST",Ge(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function he({title:e,above:t,badge:n,children:o}){return kt(()=>{document.title=`${e} \xB7 ${Ce.application?.name??"pogod"}`},[e]),d`<header class="heading">
		<div class="title">
			${t&&d`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function le({title:e,aside:t,children:n}){return d`<section class="card">
		${e&&d`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ve({label:e,value:t,note:n,href:o,tone:l}){return d`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${l??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function rt({tone:e="calm",children:t}){return d`<span class="badge ${e}">${t}</span>`}function $e({title:e,children:t}){return d`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Ae({
tone:e,children:t}){return d`<div class="callout ${e}"><${Ct} name=${e} /><div>${t}</div></div>`}function ge({of:e}){return e.problem?d`<${Ae} tone="bad">${we(e.problem.message)}<//>`:d`<div class="loading"></div>`}
function dt({at:e}){return e?d`<time datetime=${e} title=${pn(Et(e))}>${Jl(e)}</time>`:Le}function yn({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return d`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function va({tags:e}){return e.map(t=>d`<a class="tag" href=${F("jobs",{tag:t})}>${t}</a>`)}function Po({n:e,href:t,label:n,tone:o}){return e===0?d`<span class="faint">0</span>`:
d`<a class="count ${o??""}" href=${t} aria-label="${V(e)} ${n}">${V(e)}</a>`}function vn({rows:e}){let t=e.filter(([,n])=>n||n===0);return d`<dl class="facts">${t.map(([n,o])=>d`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Kl({label:e,children:t}){return d`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Do({label:e,options:t,param:n,value:o}){return d`<div class="choice" role="group" aria-label=${e}>
		${t.map(([l,s])=>d`
			<a href=${st({[n]:l,from:""})} aria-current=${l===o}>${s}</a>
		`)}
	</div>`}function mn({label:e,value:t=""}){let[n,o]=ee(t),l=Ee(0);kt(()=>o(r=>r.trim()===t?r:t),[t]),kt(()=>()=>clearTimeout(l.current),[]);function s({currentTarget:{value:r}}){o(r),clearTimeout(l.current),
l.current=setTimeout(()=>Xn(st({match:r.trim(),from:""})),150)}return d`<input type="search" aria-label=${e} placeholder=${e} value=${n} onInput=${s} />`}function Yl(e,t=""){return e.toLowerCase().includes(
t.toLowerCase())}var _r=new URL("icon.svg",import.meta.url).href;function xa({entry:e,overview:t,away:n,onSignOut:o}){let l=Ee(null);je(()=>{let $=l.current?.querySelector("[aria-current]");l.current?.scrollTo(($?.offsetLeft??
0)-100,0)},[e]);let s=[["","Overview"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedules","Schedules",t?.schedules.failing_total,"failing"],
["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Ce,u=s.filter(([$])=>$!=="batches"||Ce.batches),a=Ce.name==="anyone"?t?.node.mode:Ce.name,
f=()=>fa().then(o,o);return d`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${F("")}>
			<img src=${_r} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${l}>
			${u.map(([$,g,p,_])=>d`<li>
				<a href=${F($)} aria-current=${$===e?"page":void 0}>
					<${Ct} name=${$||"overview"} />
					${g}
					${!!p&&d`<span class="wrong">${Ul(p)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&d`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${a}${Ce.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&d`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Ce.session&&d`<button class="link" onClick=${f}>Sign out</button>`}
			<${qf} />
		</div>
	</nav>`}var gr="pogod theme",br=matchMedia("(prefers-color-scheme: dark)");function Sa(e){document.documentElement.dataset.theme=e??(br.matches?"dark":"light"),dispatchEvent(new Event("theme"))}function ka(e){
try{return e(localStorage)??null}catch{return null}}var Ma=()=>Sa(ka(e=>e.getItem(gr)));br.addEventListener("change",Ma);Ma();function qf(){let[,e]=ee(""),t=document.documentElement.dataset.theme==="d\
ark"?"light":"dark";function n(){let o=t==="dark"===br.matches;ka(l=>o?l.removeItem(gr):l.setItem(gr,t)),Sa(t),e(t)}return d`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Ct} name="theme" />
	</button>`}function pt({label:e,columns:t,rows:n,id:o,order:l}){let s=t.filter(g=>g!==!1),r=Ee(null),u=Ee(new Map),a=g=>u.current.get(o(g))??u.current.size,f=Ql(r.current)?[...n].sort((g,p)=>a(g)-a(p)):n;u.current=
new Map(f.map((g,p)=>[o(g),p]));let $=s.map(g=>d`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===l?"descending":void 0}>
			${g.order?d`<a href=${st({order:g.order})}>${g.title}</a>`:d`<span>${g.title}</span>`}
		</th>
	`);return d`<table aria-label=${e}>
		<thead>
			<tr>${$}</tr>
		</thead>
		<tbody ref=${r}>
			${f.map(g=>d`<tr key=${o(g)}>
				${s.map(p=>d`<td class=${p.style}>${p.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var At=50;function No(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Oo({from:e,total:t}){if(t<=At&&e===0)return null;let n=Math.min(e+At,t);return d`<footer>
		<span>${V(Math.min(e+1,n))} to ${V(n)} of ${V(t)}</span>
		<div class="actions">
			${e>0&&d`
				<a class="button" href=${st({from:Math.max(e-At,0)||""})}>Previous</a>
			`}
			${n<t&&d`<a class="button" href=${st({from:n})}>Next</a>`}
		</div>
	</footer>`}function Ta({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Ff({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let l=async()=>(await Mt("POST",Ge("batches",e,"cancel")),{text:"Cancelled the batch."}),s=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&d`
		<${wn} verb="Cancel" of="the batch ${t||e}" style="small" act=${l} ask=${s} />
	`}function Ea({params:e}){let t=te(Ce.batches?We("batches",{match:e.match,cursor:e.from}):"",ft),{batches:n,next_cursor:o}=t.data??{},l=[{title:"Batch",cell:r=>d`<div class="with-badge">
				<a class="row" href=${F("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${rt} tone=${Ta(r)[1]}>${Ta(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>d`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${V(r.total-r.
pending)} of ${V(r.total)}`},{title:"Failed",style:"number w5",cell:r=>d`<${Po} n=${r.failed} tone="bad" label="failed"
				href=${F("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>d`<${dt} at=${r.created_at} />`},Lt()&&{title:"Actions",style:"buttons w7 small",cell:r=>d`<${Ff} batch=${r} />`}];
if(!Ce.batches)return d`<${he} title="Batches" />
			<${le}>
				<${$e} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let s=e.match?"No batch has such a name":"No batches yet";return d`<${he} title="Batches"><${mn} label="Find a batch" value=${e.match} /><//>
		<${le}>
			${!n&&d`<${ge} of=${t} />`}
			${n?.length===0&&d`<${$e} title=${s}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&d`
				<${pt} label="Batches" columns=${l} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&d`<footer>
				<span></span>
				<div class="actions">
					${e.from&&d`<a class="button" href=${st({from:""})}>Newest</a>`}
					${o&&d`<a class="button" href=${st({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Hf=[{title:"Channel",cell:({name:e})=>d`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?d`<span class="faint">${Le}</span>`:
V(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>V(e)}];function Ca({params:e}){let t=te("apps",ft),n=t.data?.apps??[],o=n.find(({id:$})=>$===e.app)??n.at(0),l=te(o?We(Ge("apps",o.
id,"channels"),{match:e.match,limit:100}):"",ft),{channels:s,total:r=0,unanswered:u=[]}=l.data??{},a=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&d`
		<${le} title=${o.id} aside="${ie(o.connections,"connection")} · ${ie(o.channels,"channel")}">
			${!s&&d`<${ge} of=${l} />`}
			${s?.length===0&&d`<${$e} title=${a}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!s?.length&&d`
				<${pt} label="Channels" columns=${Hf} rows=${s}
					id=${$=>$.name} />
				${r>s.length&&d`<footer>
					The largest ${s.length} of ${V(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return d`<${he} title="Channels">
			${o&&d`<${mn} label="Find a channel" value=${e.match} />`}
			${n.length>1&&d`
				<${Do} label="App" param="app" value=${o?.id} options=${n.map(({id:$})=>[$,$])} />
			`}
		<//>
		${!t.data&&d`<${ge} of=${t} />`}
		${t.data&&!o&&d`<${le}>
			<${$e} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${u.length>0&&d`<${Ae} tone="warn">
			The sockets of ${u.join(", ")} are not counted.
		<//>`}
		${f}`}var cl=e=>e.name||e.id;function Zl(){let{data:e}=te("nodes",ht*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Aa(){let e=te("nodes",Be),t=e.data?.nodes;return d`<${he} title="Cluster" />
		${t?d`
			<${jf} nodes=${t} />
			<div class="nodes">${t.map(n=>d`<${Wf} key=${n.id} node=${n} />`)}</div>
		`:d`<${ge} of=${e} />`}`}function jf({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(cl),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return d`<${Ae} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let l=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return d`<${Ae} tone="bad">
			<b>${l}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let s=o?`${ie(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return d`<${Ae} tone=${n.length?"warn":"good"}>
		<b>${l}</b> ${n.length>0&&"The cluster goes on. "}${s}
	<//>`}var wr=(e,t)=>d`<span class=${e?"bad":""}>${t}</span>`;function If(e){return e===null?Le:wr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${ze(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Wf({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",l=d`<${rt} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,s=t?.storage,r=[["Last heard",!n&&d`<${dt} at=${e.
last_heard_at} />`],["Lag",e.lag?ie(e.lag,"entry","entries"):"none"],["Clock",n&&If(e.clock_offset_ms)],["Round trip",n&&!e.self&&ze(e.round_trip_ms/1e3)],["Free disk",s&&wr(s.low_space,Nn(s.disk_free_bytes))],
["Data and log",s&&`${Nn(s.file_bytes)} and ${Nn(s.log_bytes)}`],["A sync takes",s&&wr(s.slow,s.sync_median_ms?ze(s.sync_median_ms/1e3):Le)],["Sockets",t?.hub&&V(t.hub.connections)],["Up for",t&&tn(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",d`<code>${e.id}</code>`]];return d`<${le} title=${d`${cl(e)} ${l}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(u=>d`<${Ae} tone="warn">${we(u)}<//>`)}
		${n&&e.error&&d`<${Ae} tone="warn">${we(e.error)}<//>`}
		<${vn} rows=${r} />
	<//>`}function Pa(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new yr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var zf=new TextDecoder(
"utf-8",{ignoreBOM:!0}),yr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#s(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([l],s)=>l===String(s))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#l("{");let o=[];for(;o.length<n;){let l=this.value(t+1).text;o.push(
[l.startsWith("\0")?l.slice(l.lastIndexOf("\0")+1):l,this.value(t+1)])}return this.#l("}"),o}#n(t,n){let o=this.#i();this.#l(t);let l=this.#s(o);return this.#l(n),l}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#s(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#l(t){if(this.#s(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#s(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return zf.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Da="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Bf=new RegExp(Da,
"i"),Vf=new RegExp(`(?:${Da})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),es="\u2022\u2022\u2022\u2022\u2022\u2022",xr=e=>Bf.test(e);function ts(e){
let t=Vf.exec(e);return t?e.slice(0,t.index+t[0].length)+es:e}function ns(e){return Uf(e)??Pa(e)??{kind:"string",text:e}}function fl(e){return e.kind==="string"?ns(e.text):e}function Uf(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,l){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:l?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Xl(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Ro({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Gf=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$");function Na(e){
let t=ns(e);if(!t.members)return ts(t.text.slice(0,400)).slice(0,200);let n=Xl(Xl(t,"data"),"command"),l=(n?(fl(n).members??[]).filter(([s])=>!Gf.test(s)):t.members).filter(([,s])=>s.text!=="null");return Oa(
l,0).slice(0,200)}function Oa(e,t){return e.slice(0,8).map(([o,l])=>xr(o)?`${o}: ${es}`:/^\d+$/.test(o)?vr(fl(l),t):`${o}: ${vr(fl(l),t)}`).join(", ")+(e.length>8?", \u2026":"")}function vr(e,t){let n=r=>r.
slice(r.lastIndexOf("\\")+1);if(!e.members)return ts(e.text.slice(0,400)).slice(0,80);let[o,l]=[Xl(e,"class"),Xl(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&l)return`${n(o.text)} ${vr(l,t)}`;
if(e.text)return n(e.text);let s=t<2?Oa(e.members,t+1):"\u2026";return e.kind==="list"?`[${s}]`:`{${s}}`}var Ra=100,Jf=600;function Sr({value:e,depth:t=0}){let[n,o]=ee(Ra),{members:l}=e;if(!l)return d`<${La} value=${e} />`;let s=t<4&&l.length<=24,r=()=>o(n+10*Ra);return d`<ul>
		${l.slice(0,n).map(([u,a])=>d`
			<${Qf} name=${u} value=${a} depth=${t} open=${s} />
		`)}
		${l.length>n&&d`<li>
			<button class="link" onClick=${r}>${V(l.length-n)} more</button>
		</li>`}
		${l.length===0&&d`<li class="muted">empty</li>`}
	</ul>`}function Qf({name:e,value:t,depth:n,open:o}){let l=en(()=>fl(t),[t]),[s,r]=ee(o&&(n<2||(l.members?.length??0)<=8)),[u,a]=ee(!1),f=d`<bdi class="name">${e}</bdi>`;if(xr(e)&&!u&&l.text!=="null")
return d`<li>
			${f} ${es} <button class="link" aria-label="Show ${e}" onClick=${()=>a(!0)}>Show</button>
		</li>`;if(!l.members)return d`<li>${f} <${La} value=${l} revealed=${u} /></li>`;let $=ie(l.members.length,l.kind==="list"?"item":"key");return l.members.length===0?d`<li>${f} <span class="muted">${l.
text||"empty"}</span></li>`:d`<li>
		<details open=${s} onToggle=${p=>r(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${l.text||$}</span></summary>
			${s&&d`<${Sr} value=${l} depth=${n+1} />`}
		</details>
	</li>`}function La({value:{kind:e,text:t},revealed:n=!1}){let[o,l]=ee(!1),s=t.slice(0,Jf),r=o?t:n?s:ts(s);return d`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&d`${" "}<button class="link" onClick=${()=>l(!0)}>Show all</button>`}`}var os={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ls({job:{id:e,queue:t,state:n,stopping:o},inRow:l,onGone:s}){let r=async()=>{let _=await Mt("POST",Ge("que\
ues",t,"failed",e,"retry"));return s?.(Ut(_)),{text:"Retried as a new job.",href:s?void 0:Ut(_)}},u=async()=>(await Mt("POST",Ge("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a pr\
ocess is free."}),a=async()=>{let _=await Mt("DELETE",Ge("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||s?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},f=l?`jo\
b ${e}`:void 0,$=l?"small":"primary",g=n==="reserved"?"Stop":"Delete",p=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return d`${n==="failed"&&d`<${wn} verb="Retry" of=${f} style=${$} act=${r} />`}
		${n==="delayed"&&d`<${wn} verb="Run now" of=${f} style=${$} act=${u} />`}
		${n!=="completed"&&!o&&d`
			<${wn} verb=${g} of=${f} style=${l?"plain":""} act=${a}
					ask=${[`${g} job ${e}?`,p]}>
				${l?d`<${Ct} name="delete" />`:void 0}
			<//>
		`}`}var Kf=65536;function qa({params:{queue:e="",id:t=""}}){let[n,o]=ee(!1),l=te(Ge("queues",e,"jobs",t),n?ht*4:Be),s=Zl(),{data:r,problem:u}=l;if(r&&r.payload.length>Kf&&!n&&o(!0),!r||u?.status===404){let _=d`<${le}>
			<${$e} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${F("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return d`<${he} title="Job ${t}" above=${["Jobs",F("jobs")]} />
			${u?.status===404?_:d`<${ge} of=${l} />`}`}let a=F("jobs",{queue:e,state:r.state}),f=[`${eo[r.state]} in ${e}`,a],$=d`<${rt} tone=${os[r.state]}>
		${r.stopping?"Stopping":eo[r.state]}
	<//>`,g=location.hash,p=_=>{location.hash===g&&Xn(_??a)};return d`<${he} title=${r.name||`Job ${t}`} above=${f} badge=${$}>
			<${ls} job=${r} onGone=${p} />
		<//>
		<div class="job">
			<${le} title="Time line"><${td} job=${r} nameOf=${s} /><//>
			<div class="stack">
				<${le} title="Details"><${Yf} job=${r} /><//>
				<${Zf} job=${r} />
			</div>
		</div>`}function Yf({job:e}){return d`<${vn} rows=${[["Id",d`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&d`<code>${e.original_id}</code>`],["Name",e.name&&d`<a href=${F("name",{name:e.name})}><${yn} name=${e.
name} /></a>`],["Queue",d`<a href=${F("queue",{name:e.queue})}>${e.queue}</a>`],["Tags",e.tags.length>0&&d`<div class="tags"><${va} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Ro(e)?
`${e.attempts} of ${Ro(e)}`:e.attempts],["At most once",e.at_most_once&&"yes"],["Time-out",e.timeout&&ze(e.timeout)],["Back-off",e.backoff?.map(ze).join(", ")],["Expires",e.expires_at&&d`<${dt} at=${e.
expires_at} />`],["Unique key",e.unique_key]]} />`}function Zf({job:{payload:e,payload_bytes:t}}){let[n,o]=ee(!1),l=en(()=>ns(e),[e]),s=en(()=>new Blob([e]).size,[e]),r=d`${s<t?`the first ${Nn(s)} of ${Nn(
t)}`:Nn(t)}
		<button class="link" onClick=${()=>o(!n)}>${n?"Show as a tree":"Show as text"}</button>`;return d`<${le} title="Payload" aside=${r}>
		${n?d`<${Kl} label="Payload">${e}<//>`:d`<div class="tree"><${Sr} value=${l} /></div>`}
	<//>`}function Xf({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?d`by the job <a href=${Ut(e)}>${n?d`<${yn} name=${n} />`:e.id}</a>`:t==="schedule"?d`by the schedule <a href=${F(
"schedule",{name:n})}>${n}</a>`:d`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var ed=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrup\
ted","warn"]],["stopped",["was stopped","warn"]]]);function td({job:e,nameOf:t}){let{history:n,state:o}=e,l=n.at(-1),s=(n[0]?.attempt??1)-1,r=!!l?.reason&&e.reason.startsWith(l.reason.slice(0,200)),u=n.
map((a,f)=>{let $=n[f-1]?.ended_at??(s?void 0:e.pushed_at),g=a===l?{...a,reason:r?e.reason:a.reason,output:e.output||a.output}:a;return d`<${nd} key=${f} nameOf=${t} open=${a===l} after=${$}
			attempt=${g} />`});return d`<ol class="timeline">
		<${to} title="Pushed" at=${e.pushed_at}><p class="muted"><${Xf} origin=${e.origin} /></p><//>
		${s>0&&d`<${to} title="${ie(s,"earlier attempt")}, not kept" />`}
		${u}
		${o==="ready"&&d`<${to} title="Waits for a free process" tone="accent" />`}
		${o==="delayed"&&d`<${to} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&d`
			<${to} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${tn(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&d`<${to} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&d`<${ss} text=${e.reason} open />`}
		<//>`}
	</ol>`}function to({title:e,at:t,tone:n="calm",children:o}){return d`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&d`<span class="muted">${pn(Et(t))} · <${dt} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function nd({attempt:e,after:t,open:n,nameOf:o}){let l=e.outcome==="released"?ha(e.output):void 0,{reason:s,output:r}=l?.reason?l:e,[u,a]=ed.get(l?.reason?"error":e.outcome)??[e.outcome,"calm"],
f=t?Et(e.started_at)-Et(t):0,$=ze(Et(e.ended_at)-Et(e.started_at));return d`<${to} title="Attempt ${e.attempt} ${u}" at=${e.started_at} tone=${a}>
		<p class="muted">
			${f>=1&&`began ${Ao(f)} later, `}ran ${$} in ${e.worker} on ${o(e.node)}
		</p>
		<${ss} text=${s} open=${n} />
		<${kr} text=${r} open=${n} />
	<//>`}function ss({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),l=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return d`${n&&d`<p class="why">${n}</p>`}
		${l&&d`<details open=${t}>
			<summary>Stack trace</summary>
			<${Kl} label="Stack trace">${l}<//>
		</details>`}`}function kr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&d`<details open=${t}>
		<summary>Output</summary>
		<${Kl} label="Output">${n}<//>
	</details>`}function Rn(e){let[t,n]=ee(!1),o=te(e?We("jobs/reasons",e):"",t?300:ft);return kt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Ln({polled:e,filter:t,most:n=6}){let[o,l]=ee(!1),
{reasons:s=[],complete:r=!0,other:u=0}=e.data??{},a=[{title:"Reason",cell:({key:$,reason:g})=>d`<a class="row two-lines" title=${On(g)}
					href=${F("jobs",{state:"failed",...t,reason:$})}>
				${On(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:$=>d`<${dt} at=${$.newest_at} />`},{title:"Jobs",style:"number w6",cell:$=>d`<b class="bad">${V($.count)}</b>`}],f=s.length>n&&d`<button class="link" onClick=${()=>l(
!o)}>
		${o?"Show fewer":`Show all ${ie(s.length,"reason")}`}
	</button>`;return d`<${le} title="Failures by reason" aside=${r?f:"Still counting\u2026"}>
		${!e.data&&d`<${ge} of=${e} />`}
		${e.data&&s.length===0&&r&&d`<${$e} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${s.length>0&&d`
			<${pt} label="Failures by reason" columns=${a} rows=${o?s:s.slice(0,n)}
				id=${$=>$.key} />
		`}
		${u>0&&d`<footer>And ${ie(u,"job")} with rarer reasons.</footer>`}
	<//>`}var od={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},Fa={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},rs={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},ld={...rs,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},sd=new Map([["failed",[od,rs]],["delayed",[Fa,rs]],["ready",[rs]],["reserved",[ld]]]);function Ha({filter:e,described:t}){return Lt()?sd.get(e.state)?.map(n=>{let o=()=>$r(
l=>d`
			<${id} deed=${n} filter=${e} described=${t} close=${l} />
		`);return d`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Fa?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function rd(e){let[t,n]=ee({phase:"counting",matched:0,until:"",share:0,done:0,skipped:0}),o=Ee(!1);async function l(){let u=t;try{for(let a="",f=0;a!==null&&!o.current;){let $=await Dn(
We("jobs/count",{...e,cursor:a}));[a,f]=[$.next_cursor,f+$.scanned],u={...u,matched:u.matched+$.count,until:u.until||($.until??""),share:f/($.total||1)},n({...u,phase:a===null?"asking":"counting"})}}catch(a){
n({...u,phase:"asking",matched:0,problem:ct(a)})}}async function s(u){let a={...t,phase:"acting"},f="";try{for(;f!==null&&!o.current;){n(a);let $=await Mt("POST",u.path,{...e,until:a.until,...f&&{cursor:f}});
f=$.next_cursor,a={...a,done:a.done+$.count,skipped:a.skipped+($.skipped??0)}}}catch($){let g=ct($);a={...a,done:a.done+g.count,problem:g}}n({...a,phase:"ended",stopped:f!==null}),Bl()}let r=()=>void(o.
current=!0);return je(()=>(l(),r),[]),{progress:t,act:s,halt:r}}function id({deed:e,filter:t,described:n,close:o}){let{progress:l,act:s,halt:r}=rd(t),{phase:u,matched:a,done:f,skipped:$,stopped:g,problem:p}=l,
_=ie(a,"job"),x=u==="asking"&&a>0,k=Ee(null);je(()=>void(u==="acting"&&k.current?.focus()),[u]);let A={counting:"Counting\u2026",asking:a?`${e.verb} ${_}?`:p?"The jobs could not be counted":"No job ma\
tches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${ie(f,"job")}`}[u],P=$?", or had a unique key that is taken":"",y=f<a?`The other ${ie(a-f,"job")} had changed meanwhile${P}.`:"",R={counting:`${_}\
 so far.`,asking:a?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${ie(f,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:y}[u];
return d`<h2 id="question" aria-live="polite">${A}</h2>
		<${vn} rows=${n} />
		<p>${R}</p>
		${u==="counting"&&d`<progress aria-label="Counted" value=${l.share}></progress>`}
		${u==="acting"&&d`<progress aria-label=${e.done} value=${(f+$)/a}></progress>`}
		${p&&d`<${Ae} tone="bad">${we(p.message)}<//>`}
		<div class="actions">
			<button ref=${k} onClick=${u==="acting"?r:o}>
				${u==="acting"?"Stop here":x||u==="counting"?"Cancel":"Close"}
			</button>
			${x&&d`<button class=${e.danger?"danger":"primary"} onClick=${()=>s(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var ad="uplot",ud="u-hz",cd="u-vt",fd="u-title",dd="u-wrap",pd="u-under",md="u-over",hd="u-axis",lo="u-off",$d="u-select",gd="u-cursor-x",_d="u-cursor-y",bd="u-cursor-pt",wd="u-legend",yd="u-live",vd="\
u-inline",xd="u-series",Sd="u-marker",ja="u-label",kd="u-value",pl="width",ml="height";var Ia="bottom",Lo="left",Mr="right",zr="#000",Wa=zr+"0",Tr="mousemove",za="mousedown",Er="mouseup",Ba="mouseenter",Va="mouseleave",Ua="dblclick",Md="resize",Td="scroll",Ga="change",fs="dppxchange",Br="\
--",zo=typeof window<"u",Nr=zo?document:null,Fo=zo?window:null,Ed=zo?navigator:null,de,is;function Or(){let e=devicePixelRatio;de!=e&&(de=e,is&&Lr(Ga,is,Or),is=matchMedia(`(min-resolution: ${de-.001}d\
ppx) and (max-resolution: ${de+.001}dppx)`),so(Ga,is,Or),Fo.dispatchEvent(new CustomEvent(fs)))}function qt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Rr(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Pe(e,t,n){e.style[t]=n+"px"}function nn(e,t,n,o){let l=Nr.createElement(e);return t!=null&&qt(l,t),n?.insertBefore(l,o),l}function Gt(e,t){return nn("div",e,t)}var Ja=new WeakMap;
function hn(e,t,n,o,l){let s="translate("+t+"px,"+n+"px)",r=Ja.get(e);s!=r&&(e.style.transform=s,Ja.set(e,s),t<0||n<0||t>o||n>l?qt(e,lo):Rr(e,lo))}var Qa=new WeakMap;function Ka(e,t,n){let o=t+n,l=Qa.
get(e);o!=l&&(Qa.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ya=new WeakMap;function Za(e,t,n,o){let l=t+""+n,s=Ya.get(e);l!=s&&(Ya.set(e,l),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Vr={passive:!0},Cd={...Vr,capture:!0};function so(e,t,n,o){t.addEventListener(e,n,o?Cd:Vr)}function Lr(e,t,n,o){t.removeEventListener(e,n,
Vr)}zo&&Or();function on(e,t,n,o){let l;n=n||0,o=o||t.length-1;let s=o<=2147483647;for(;o-n>1;)l=s?n+o>>1:Ft((n+o)/2),t[l]<e?n=l:o=l;return e-t[n]<=t[o]-e?n:o}function Mu(e){return(n,o,l)=>{let s=-1,r=-1;
for(let u=o;u<=l;u++)if(e(n[u])){s=u;break}for(let u=l;u>=o;u--)if(e(n[u])){r=u;break}return[s,r]}}var Tu=e=>e!=null,Eu=e=>e!=null&&e>0,ms=Mu(Tu),Ad=Mu(Eu);function Pd(e,t,n,o=0,l=!1){let s=l?Ad:ms,r=l?
Eu:Tu;[t,n]=s(e,t,n);let u=e[t],a=e[t];if(t>-1)if(o==1)u=e[t],a=e[n];else if(o==-1)u=e[n],a=e[t];else for(let f=t;f<=n;f++){let $=e[f];r($)&&($<u?u=$:$>a&&(a=$))}return[u??ye,a??-ye]}function hs(e,t,n,o){
let l=tu(e),s=tu(t);e==t&&(l==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?xn:Cu,u=l==1?Ft:Jt,a=s==1?Jt:Ft,f=u(r(Ze(e))),$=a(r(Ze(t))),g=Ho(n,f),p=Ho(n,$);return n==10&&(f<0&&(g=ve(g,-f)),$<0&&(p=ve(p,-$))),
o||n==2?(e=g*l,t=p*s):(e=Nu(e,g),t=$s(t,p)),[e,t]}function Ur(e,t,n,o){let l=hs(e,t,n,o);return e==0&&(l[0]=0),t==0&&(l[1]=0),l}var Gr=.1,Xa={mode:3,pad:Gr},$l={pad:0,soft:null,mode:0},Dd={min:$l,max:$l};
function ds(e,t,n,o){return gs(n)?eu(e,t,n):($l.pad=n,$l.soft=o?0:null,$l.mode=o?3:0,eu(e,t,Dd))}function ce(e,t){return e??t}function Nd(e,t,n){for(t=ce(t,0),n=ce(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function eu(e,t,n){let o=n.min,l=n.max,s=ce(o.pad,0),r=ce(l.pad,0),u=ce(o.hard,-ye),a=ce(l.hard,ye),f=ce(o.soft,ye),$=ce(l.soft,-ye),g=ce(o.mode,0),p=ce(l.mode,0),_=t-e,x=xn(_),k=yt(Ze(e),
Ze(t)),A=xn(k),P=Ze(A-x);(_<1e-24||P>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&f!=ye&&(s=0),p==2&&$!=-ye&&(r=0)));let y=_||k||1e3,R=xn(y),M=Ho(10,Ft(R)),D=y*(_==0?e==0?.1:1:s),C=ve(Nu(e-D,M/10),24),K=e>=
f&&(g==1||g==3&&C<=f||g==2&&C>=f)?f:ye,G=yt(u,C<K&&e>=K?K:ln(K,C)),Z=y*(_==0?t==0?.1:1:r),z=ve($s(t+Z,M/10),24),E=t<=$&&(p==1||p==3&&z>=$||p==2&&z<=$)?$:-ye,X=ln(a,z>E&&t<=E?E:yt(E,z));return G==X&&G==
0&&(X=100),[G,X]}var Od=new Intl.NumberFormat(zo?Ed.language:"en-US"),Jr=e=>Od.format(e),Ht=Math,cs=Ht.PI,Ze=Ht.abs,Ft=Ht.floor,Ye=Ht.round,Jt=Ht.ceil,ln=Ht.min,yt=Ht.max,Ho=Ht.pow,tu=Ht.sign,xn=Ht.log10,
Cu=Ht.log2,Rd=(e,t=1)=>Ht.sinh(e)*t,Cr=(e,t=1)=>Ht.asinh(e/t),ye=1/0;function nu(e){return(xn((e^e>>31)-(e>>31))|0)+1}function qr(e,t,n){return ln(yt(e,t),n)}function Au(e){return typeof e=="function"}
function se(e){return Au(e)?e:()=>e}var Ld=()=>{},Pu=e=>e,Du=(e,t)=>t,qd=e=>null,ou=e=>!0,lu=(e,t)=>e==t,Fd=/\.\d*?(?=9{6,}|0{6,})/gm,ro=e=>{if(Ru(e)||Fn.has(e))return e;let t=`${e}`,n=t.match(Fd);if(n==
null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[l,s]=t.split("e");return+`${ro(l)}e${s}`}return ve(e,o)};function no(e,t){return ro(ve(ro(e/t))*t)}function $s(e,t){return ro(Jt(ro(e/t))*
t)}function Nu(e,t){return ro(Ft(ro(e/t))*t)}function ve(e,t=0){if(Ru(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Ye(o)/n}var Fn=new Map;function Ou(e){return((""+e).split(".")[1]||"").length}
function _l(e,t,n,o){let l=[],s=o.map(Ou);for(let r=t;r<n;r++){let u=Ze(r),a=ve(Ho(e,r),u);for(let f=0;f<o.length;f++){let $=e==10?+`${o[f]}e${r}`:o[f]*a,g=(r>=0?0:u)+(r>=s[f]?0:s[f]),p=e==10?$:ve($,g);
l.push(p),Fn.set(p,g)}}return l}var gl={},Qr=[],jo=[null,null],qn=Array.isArray,Ru=Number.isInteger,Hd=e=>e===void 0;function su(e){return typeof e=="string"}function gs(e){let t=!1;if(e!=null){let n=e.
constructor;t=n==null||n==Object}return t}function jd(e){return e!=null&&typeof e=="object"}var Id=Object.getPrototypeOf(Uint8Array),Lu="__proto__";function Io(e,t=gs){let n;if(qn(e)){let o=e.find(l=>l!=
null);if(qn(o)||t(o)){n=Array(e.length);for(let l=0;l<e.length;l++)n[l]=Io(e[l],t)}else n=e.slice()}else if(e instanceof Id)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Lu&&(n[o]=Io(e[o],t))}else n=
e;return n}function Je(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let l in o)l!=Lu&&(gs(e[l])?Je(e[l],Io(o[l])):e[l]=Io(o[l]))}return e}var Wd=0,zd=1,Bd=2;function Vd(e,t,n){for(let o=0,
l,s=-1;o<t.length;o++){let r=t[o];if(r>s){for(l=r-1;l>=0&&e[l]==null;)e[l--]=null;for(l=r+1;l<n&&e[l]==null;)e[s=l++]=null}}}function Ud(e,t){if(Qd(e)){let r=e[0].slice();for(let u=1;u<e.length;u++)r.
push(...e[u].slice(1));return Kd(r[0])||(r=Jd(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let a=e[r][0],f=a.length;for(let $=0;$<f;$++)n.add(a[$])}let o=[Array.from(n).sort((r,u)=>r-u)],l=o[0].length,
s=new Map;for(let r=0;r<l;r++)s.set(o[0][r],r);for(let r=0;r<e.length;r++){let u=e[r],a=u[0];for(let f=1;f<u.length;f++){let $=u[f],g=Array(l).fill(void 0),p=t?t[r][f]:zd,_=[];for(let x=0;x<$.length;x++){
let k=$[x],A=s.get(a[x]);k===null?p!=Wd&&(g[A]=k,p==Bd&&_.push(A)):g[A]=k}Vd(g,_,l),o.push(g)}}return o}var Gd=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Jd(e){let t=e[0],
n=t.length,o=Array(n);for(let s=0;s<o.length;s++)o[s]=s;o.sort((s,r)=>t[s]-t[r]);let l=[];for(let s=0;s<e.length;s++){let r=e[s],u=Array(n);for(let a=0;a<n;a++)u[a]=r[o[a]];l.push(u)}return l}function Qd(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let l=e[o][0];if(l.length!=n)return!1;if(l!=t){for(let s=0;s<n;s++)if(l[s]!=t[s])return!1}}return!0}function Kd(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,l=n-1;for(;o<=l&&e[o]==null;)o++;for(;l>=o&&e[l]==null;)l--;if(l<=o)return!0;let s=yt(1,Ft((l-o+1)/t));for(let r=e[o],u=o+s;u<=l;u+=s){let a=e[u];if(a!=null){if(a<=r)return!1;r=a}}return!0}var qu=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Fu=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Hu(e){
return e.slice(0,3)}var Yd=Fu.map(Hu),Zd=qu.map(Hu),Xd={MMMM:qu,MMM:Zd,WWWW:Fu,WWW:Yd};function dl(e){return(e<10?"0":"")+e}function ep(e){return(e<10?"00":e<100?"0":"")+e}var tp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>dl(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>dl(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>dl(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>dl(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>dl(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>ep(e.getMilliseconds())};function Kr(e,t){t=t||Xd;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
l;for(;l=o.exec(e);)n.push(l[0][0]=="{"?tp[l[1]]:l[0]);return s=>{let r="";for(let u=0;u<n.length;u++)r+=typeof n[u]=="string"?n[u]:n[u](s,t);return r}}var np=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function op(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==np?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var ju=e=>e%1==0,ps=[1,2,2.5,5],lp=_l(10,-32,0,ps),Iu=_l(10,0,32,ps),sp=Iu.filter(ju),oo=lp.concat(Iu),Yr=`
`,Wu="{YYYY}",ru=Yr+Wu,zu="{M}/{D}",hl=Yr+zu,as=hl+"/{YY}",Bu="{aa}",rp="{h}:{mm}",qo=rp+Bu,iu=Yr+qo,au=":{ss}",me=null;function Vu(e){let t=e*1e3,n=t*60,o=n*60,l=o*24,s=l*30,r=l*365,a=(e==1?_l(10,0,3,
ps).filter(ju):_l(10,-3,0,ps)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,l,l*2,l*3,l*4,l*5,l*6,l*7,l*8,l*9,l*10,l*15,s,s*2,s*3,s*4,s*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
f=[[r,Wu,me,me,me,me,me,me,1],[l*28,"{MMM}",ru,me,me,me,me,me,1],[l,zu,ru,me,me,me,me,me,1],[o,"{h}"+Bu,as,me,hl,me,me,me,1],[n,qo,as,me,hl,me,me,me,1],[t,au,as+" "+qo,me,hl+" "+qo,me,iu,me,1],[e,au+"\
.{fff}",as+" "+qo,me,hl+" "+qo,me,iu,me,1]];function $(g){return(p,_,x,k,A,P)=>{let y=[],R=A>=r,M=A>=s&&A<r,D=g(x),C=ve(D*e,3),K=Ar(D.getFullYear(),R?0:D.getMonth(),M||R?1:D.getDate()),G=ve(K*e,3);if(M||
R){let Z=M?A/s:0,z=R?A/r:0,E=C==G?C:ve(Ar(K.getFullYear()+z,K.getMonth()+Z,1)*e,3),X=new Date(Ye(E/e)),H=X.getFullYear(),J=X.getMonth();for(let B=0;E<=k;B++){let re=Ar(H+z*B,J+Z*B,1),W=re-g(ve(re*e,3));
E=ve((+re+W)*e,3),E<=k&&y.push(E)}}else{let Z=A>=l?l:A,z=Ft(x)-Ft(C),E=G+z+$s(C-G,Z);y.push(E);let X=g(E),H=X.getHours()+X.getMinutes()/n+X.getSeconds()/o,J=A/o,B=p.axes[_]._space,re=P/B;for(;E=ve(E+A,
e==1?0:3),!(E>k);)if(J>1){let W=Ft(ve(H+J,6))%24,ae=g(E).getHours()-W;ae>1&&(ae=-1),E-=ae*o,H=(H+J)%24;let _e=y[y.length-1];ve((E-_e)/A,3)*re>=.7&&y.push(E)}else y.push(E)}return y}}return[a,f,$]}var[
ip,ap,up]=Vu(1),[cp,fp,dp]=Vu(.001);_l(2,-53,53,[1]);function uu(e,t){return e.map(n=>n.map((o,l)=>l==0||l==8||o==null?o:t(l==1||n[8]==0?o:n[1]+o)))}function cu(e,t){return(n,o,l,s,r)=>{let u=t.find(x=>r>=
x[0])||t[t.length-1],a,f,$,g,p,_;return o.map(x=>{let k=e(x),A=k.getFullYear(),P=k.getMonth(),y=k.getDate(),R=k.getHours(),M=k.getMinutes(),D=k.getSeconds(),C=A!=a&&u[2]||P!=f&&u[3]||y!=$&&u[4]||R!=g&&
u[5]||M!=p&&u[6]||D!=_&&u[7]||u[1];return a=A,f=P,$=y,g=R,p=M,_=D,C(k)})}}function pp(e,t){let n=Kr(t);return(o,l,s,r,u)=>l.map(a=>n(e(a)))}function Ar(e,t,n){return new Date(e,t,n)}function fu(e,t){return t(
e)}var mp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function du(e,t){return(n,o,l,s)=>s==null?Br:t(e(o))}function hp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,t):null}
function $p(e,t){return e.series[t].fill(e,t)}var gp={show:!0,live:!0,isolate:!1,mount:Ld,markers:{show:!0,width:2,stroke:hp,fill:$p,dash:"solid"},idx:null,idxs:null,values:[]};function _p(e,t){let n=e.
cursor.points,o=Gt(),l=n.size(e,t);Pe(o,pl,l),Pe(o,ml,l);let s=l/-2;Pe(o,"marginLeft",s),Pe(o,"marginTop",s);let r=n.width(e,t,l);return r&&Pe(o,"borderWidth",r),o}function bp(e,t){let n=e.series[t].points;
return n._fill||n._stroke}function wp(e,t){let n=e.series[t].points;return n._stroke||n._fill}function yp(e,t){return e.series[t].points.size}var Pr=[0,0];function vp(e,t,n){return Pr[0]=t,Pr[1]=n,Pr}
function us(e,t,n,o=!0){return l=>{l.button==0&&(!o||l.target==t)&&n(l)}}function Dr(e,t,n,o=!0){return l=>{(!o||l.target==t)&&n(l)}}var xp={show:!0,x:!0,y:!0,lock:!1,move:vp,points:{one:!1,show:_p,size:yp,
width:0,stroke:wp,fill:bp},bind:{mousedown:us,mouseup:us,click:us,dblclick:us,mousemove:Dr,mouseleave:Dr,mouseenter:Dr},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),t.
stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,l)=>o-l,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Uu={show:!0,stroke:"\
rgba(0,0,0,0.07)",width:2},Zr=Je({},Uu,{filter:Du}),Gu=Je({},Zr,{size:10}),Ju=Je({},Uu,{show:!1}),Xr='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-seri\
f, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Qu="bold "+Xr,Ku=1.5,pu={show:!0,scale:"x",stroke:zr,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qu,
side:2,grid:Zr,ticks:Gu,border:Ju,font:Xr,lineGap:Ku,rotate:0},Sp="Value",kp="Time",mu={show:!0,scale:"x",auto:!1,sorted:1,min:ye,max:-ye,idxs:[]};function Mp(e,t,n,o,l){return t.map(s=>s==null?"":Jr(
s))}function Tp(e,t,n,o,l,s,r){let u=[],a=Fn.get(l)||0;n=r?n:ve($s(n,l),a);for(let f=n;f<=o;f=ve(f+l,a))u.push(Object.is(f,-0)?0:f);return u}function Fr(e,t,n,o,l,s,r){let u=[],a=e.scales[e.axes[t].scale].
log,f=a==10?xn:Cu,$=Ft(f(n));l=Ho(a,$),a==10&&(l=oo[on(l,oo)]);let g=n,p=l*a;a==10&&(p=oo[on(p,oo)]);do u.push(g),g=g+l,a==10&&!Fn.has(g)&&(g=ve(g,Fn.get(l))),g>=p&&(l=g,p=l*a,a==10&&(p=oo[on(p,oo)]));while(g<=
o);return u}function Ep(e,t,n,o,l,s,r){let a=e.scales[e.axes[t].scale].asinh,f=o>a?Fr(e,t,yt(a,n),o,l):[a],$=o>=0&&n<=0?[0]:[];return(n<-a?Fr(e,t,yt(a,-o),-n,l):[a]).reverse().map(p=>-p).concat($,f)}var Yu=/./,
Cp=/[12357]/,Ap=/[125]/,hu=/1/,Hr=(e,t,n,o)=>e.map((l,s)=>t==4&&l==0||s%o==0&&n.test(l.toExponential()[l<0?1:0])?l:null);function Pp(e,t,n,o,l){let s=e.axes[n],r=s.scale,u=e.scales[r],a=e.valToPos,f=s.
_space,$=a(10,r),g=a(9,r)-$>=f?Yu:a(7,r)-$>=f?Cp:a(5,r)-$>=f?Ap:hu;if(g==hu){let p=Ze(a(1,r)-$);if(p<f)return Hr(t.slice().reverse(),u.distr,g,Jt(f/p)).reverse()}return Hr(t,u.distr,g,1)}function Dp(e,t,n,o,l){
let s=e.axes[n],r=s.scale,u=s._space,a=e.valToPos,f=Ze(a(1,r)-a(2,r));return f<u?Hr(t.slice().reverse(),3,Yu,Jt(u/f)).reverse():t}function Np(e,t,n,o){return o==null?Br:t==null?"":Jr(t)}var $u={show:!0,
scale:"y",stroke:zr,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Qu,side:3,grid:Zr,ticks:Gu,border:Ju,font:Xr,lineGap:Ku,rotate:0};function Op(e,t){let n=3+(e||1)*2;return ve(n*t,
3)}function Rp(e,t){let{scale:n,idxs:o}=e.series[0],l=e._data[0],s=e.valToPos(l[o[0]],n,!0),r=e.valToPos(l[o[1]],n,!0),u=Ze(r-s),a=e.series[t],f=u/(a.points.space*de);return o[1]-o[0]<=f}var gu={scale:null,
auto:!0,sorted:0,min:ye,max:-ye},Zu=(e,t,n,o,l)=>l,_u={show:!0,auto:!0,sorted:0,gaps:Zu,alpha:1,facets:[Je({},gu,{scale:"x"}),Je({},gu,{scale:"y"})]},bu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Zu,alpha:1,points:{show:Rp,filter:null},values:null,min:ye,max:-ye,idxs:[],path:null,clip:null};function Lp(e,t,n,o,l){return n/10}var Xu={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},qp=Je({},Xu,{time:!1,ori:1}),wu={};function ec(e,t){let n=wu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(l=>l!=o)},pub(o,l,s,r,u,a,f){for(let $=0;$<
n.plots.length;$++)n.plots[$]!=l&&n.plots[$].pub(o,l,s,r,u,a,f)}},e!=null&&(wu[e]=n)),n}var Wo=1,jr=2;function io(e,t,n){let o=e.mode,l=e.series[t],s=o==2?e._data[t]:e._data,r=e.scales,u=e.bbox,a=s[0],
f=o==2?s[1]:s[t],$=o==2?r[l.facets[0].scale]:r[e.series[0].scale],g=o==2?r[l.facets[1].scale]:r[l.scale],p=u.left,_=u.top,x=u.width,k=u.height,A=e.valToPosH,P=e.valToPosV;return $.ori==0?n(l,a,f,$,g,A,
P,p,_,x,k,bs,Bo,ys,nc,lc):n(l,a,f,$,g,P,A,_,p,k,x,ws,Vo,ni,oc,sc)}function ei(e,t){let n=0,o=0,l=ce(e.bands,Qr);for(let s=0;s<l.length;s++){let r=l[s];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function Fp(e,t,n,o,l){let s=e.mode,r=e.series[t],u=s==2?r.facets[1].scale:r.scale,a=e.scales[u];return l==-1?a.min:l==1?a.max:a.distr==3?a.dir==1?a.min:a.
max:0}function Sn(e,t,n,o,l,s){return io(e,t,(r,u,a,f,$,g,p,_,x,k,A)=>{let P=r.pxRound,y=f.dir*(f.ori==0?1:-1),R=f.ori==0?Bo:Vo,M,D;y==1?(M=n,D=o):(M=o,D=n);let C=P(g(u[M],f,k,_)),K=P(p(a[M],$,A,x)),G=P(
g(u[D],f,k,_)),Z=P(p(s==1?$.max:$.min,$,A,x)),z=new Path2D(l);return R(z,G,Z),R(z,C,Z),R(z,C,K),z})}function _s(e,t,n,o,l,s){let r=null;if(e.length>0){r=new Path2D;let u=t==0?ys:ni,a=n;for(let g=0;g<e.
length;g++){let p=e[g];if(p[1]>p[0]){let _=p[0]-a;_>0&&u(r,a,o,_,o+s),a=p[1]}}let f=n+l-a,$=10;f>0&&u(r,a,o-$/2,f,o+s+$)}return r}function Hp(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function ti(e,t,n,o,l,s,r){let u=[],a=e.length;for(let f=l==1?n:o;f>=n&&f<=o;f+=l)if(t[f]===null){let g=f,p=f;if(l==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let _=s(e[g]),x=p==
g?_:s(e[p]),k=g-l;_=r<=0&&k>=0&&k<a?s(e[k]):_;let P=p+l;x=r>=0&&P>=0&&P<a?s(e[P]):x,x>=_&&u.push([_,x])}return u}function yu(e){return e==0?Pu:e==1?Ye:t=>no(t,e)}function tc(e){let t=e==0?bs:ws,n=e==0?
(l,s,r,u,a,f)=>{l.arcTo(s,r,u,a,f)}:(l,s,r,u,a,f)=>{l.arcTo(r,s,a,u,f)},o=e==0?(l,s,r,u,a)=>{l.rect(s,r,u,a)}:(l,s,r,u,a)=>{l.rect(r,s,a,u)};return(l,s,r,u,a,f=0,$=0)=>{f==0&&$==0?o(l,s,r,u,a):(f=ln(f,
u/2,a/2),$=ln($,u/2,a/2),t(l,s+f,r),n(l,s+u,r,s+u,r+a,f),n(l,s+u,r+a,s,r+a,$),n(l,s,r+a,s,r,$),n(l,s,r,s+u,r,f),l.closePath())}}var bs=(e,t,n)=>{e.moveTo(t,n)},ws=(e,t,n)=>{e.moveTo(n,t)},Bo=(e,t,n)=>{
e.lineTo(t,n)},Vo=(e,t,n)=>{e.lineTo(n,t)},ys=tc(0),ni=tc(1),nc=(e,t,n,o,l,s)=>{e.arc(t,n,o,l,s)},oc=(e,t,n,o,l,s)=>{e.arc(n,t,o,l,s)},lc=(e,t,n,o,l,s,r)=>{e.bezierCurveTo(t,n,o,l,s,r)},sc=(e,t,n,o,l,s,r)=>{
e.bezierCurveTo(n,t,l,o,r,s)};function rc(e){return(t,n,o,l,s)=>io(t,n,(r,u,a,f,$,g,p,_,x,k,A)=>{let{pxRound:P,points:y}=r,R,M;f.ori==0?(R=bs,M=nc):(R=ws,M=oc);let D=ve(y.width*de,3),C=(y.size-y.width)/
2*de,K=ve(C*2,3),G=new Path2D,Z=new Path2D,{left:z,top:E,width:X,height:H}=t.bbox;ys(Z,z-K,E-K,X+K*2,H+K*2);let J=B=>{if(a[B]!=null){let re=P(g(u[B],f,k,_)),W=P(p(a[B],$,A,x));R(G,re+C,W),M(G,re,W,C,0,
cs*2)}};if(s)s.forEach(J);else for(let B=o;B<=l;B++)J(B);return{stroke:D>0?G:null,fill:G,clip:Z,flags:Wo|jr}})}function ic(e){return(t,n,o,l,s,r)=>{o!=l&&(s!=o&&r!=o&&e(t,n,o),s!=l&&r!=l&&e(t,n,l),e(t,
n,r))}}var jp=ic(Bo),Ip=ic(Vo);function ac(e){let t=ce(e?.alignGaps,0);return(n,o,l,s)=>io(n,o,(r,u,a,f,$,g,p,_,x,k,A)=>{[l,s]=ms(a,l,s);let P=r.pxRound,y=H=>P(g(H,f,k,_)),R=H=>P(p(H,$,A,x)),M,D;f.ori==
0?(M=Bo,D=jp):(M=Vo,D=Ip);let C=f.dir*(f.ori==0?1:-1),K={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Wo},G=K.stroke,Z=!1;if(s-l>=k*4){let H=j=>n.posToVal(j,f.key,!0),J=null,B=null,
re,W,vt,De=y(u[C==1?l:s]),ae=y(u[l]),_e=y(u[s]),ne=H(C==1?ae+1:_e-1);for(let j=C==1?l:s;j>=l&&j<=s;j+=C){let Qe=u[j],Ne=(C==1?Qe<ne:Qe>ne)?De:y(Qe),pe=a[j];Ne==De?pe!=null?(W=pe,J==null?(M(G,Ne,R(W)),
re=J=B=W):W<J?J=W:W>B&&(B=W)):pe===null&&(Z=!0):(J!=null&&D(G,De,R(J),R(B),R(re),R(W)),pe!=null?(W=pe,M(G,Ne,R(W)),J=B=re=W):(J=B=null,pe===null&&(Z=!0)),De=Ne,ne=H(De+C))}J!=null&&J!=B&&vt!=De&&D(G,De,
R(J),R(B),R(re),R(W))}else for(let H=C==1?l:s;H>=l&&H<=s;H+=C){let J=a[H];J===null?Z=!0:J!=null&&M(G,y(u[H]),R(J))}let[E,X]=ei(n,o);if(r.fill!=null||E!=0){let H=K.fill=new Path2D(G),J=r.fillTo(n,o,r.min,
r.max,E),B=R(J),re=y(u[l]),W=y(u[s]);C==-1&&([W,re]=[re,W]),M(H,W,B),M(H,re,B)}if(!r.spanGaps){let H=[];Z&&H.push(...ti(u,a,l,s,C,y,t)),K.gaps=H=r.gaps(n,o,l,s,H),K.clip=_s(H,f.ori,_,x,k,A)}return X!=
0&&(K.band=X==2?[Sn(n,o,l,s,G,-1),Sn(n,o,l,s,G,1)]:Sn(n,o,l,s,G,X)),K})}function Wp(e){let t=ce(e.align,1),n=ce(e.ascDesc,!1),o=ce(e.alignGaps,0),l=ce(e.extend,!1);return(s,r,u,a)=>io(s,r,(f,$,g,p,_,x,k,A,P,y,R)=>{
[u,a]=ms(g,u,a);let M=f.pxRound,{left:D,width:C}=s.bbox,K=ae=>M(x(ae,p,y,A)),G=ae=>M(k(ae,_,R,P)),Z=p.ori==0?Bo:Vo,z={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Wo},E=z.stroke,X=p.
dir*(p.ori==0?1:-1),H=G(g[X==1?u:a]),J=K($[X==1?u:a]),B=J,re=J;l&&t==-1&&(re=D,Z(E,re,H)),Z(E,J,H);for(let ae=X==1?u:a;ae>=u&&ae<=a;ae+=X){let _e=g[ae];if(_e==null)continue;let ne=K($[ae]),j=G(_e);t==
1?Z(E,ne,H):Z(E,B,j),Z(E,ne,j),H=j,B=ne}let W=B;l&&t==1&&(W=D+C,Z(E,W,H));let[vt,De]=ei(s,r);if(f.fill!=null||vt!=0){let ae=z.fill=new Path2D(E),_e=f.fillTo(s,r,f.min,f.max,vt),ne=G(_e);Z(ae,W,ne),Z(ae,
re,ne)}if(!f.spanGaps){let ae=[];ae.push(...ti($,g,u,a,X,K,o));let _e=f.width*de/2,ne=n||t==1?_e:-_e,j=n||t==-1?-_e:_e;ae.forEach(Qe=>{Qe[0]+=ne,Qe[1]+=j}),z.gaps=ae=f.gaps(s,r,u,a,ae),z.clip=_s(ae,p.
ori,A,P,y,R)}return De!=0&&(z.band=De==2?[Sn(s,r,u,a,E,-1),Sn(s,r,u,a,E,1)]:Sn(s,r,u,a,E,De)),z})}function vu(e,t,n,o,l,s,r=ye){if(e.length>1){let u=null;for(let a=0,f=1/0;a<e.length;a++)if(t[a]!==void 0){
if(u!=null){let $=Ze(e[a]-e[u]);$<f&&(f=$,r=Ze(n(e[a],o,l,s)-n(e[u],o,l,s)))}u=a}}return r}function zp(e){e=e||gl;let t=ce(e.size,[.6,ye,1]),n=e.align||0,o=e.gap||0,l=e.radius;l=l==null?[0,0]:typeof l==
"number"?[l,0]:l;let s=se(l),r=1-t[0],u=ce(t[1],ye),a=ce(t[2],1),f=ce(e.disp,gl),$=ce(e.each,_=>{}),{fill:g,stroke:p}=f;return(_,x,k,A)=>io(_,x,(P,y,R,M,D,C,K,G,Z,z,E)=>{let X=P.pxRound,H=n,J=o*de,B=u*
de,re=a*de,W,vt;M.ori==0?[W,vt]=s(_,x):[vt,W]=s(_,x);let De=M.dir*(M.ori==0?1:-1),ae=M.ori==0?ys:ni,_e=M.ori==0?$:(L,xe,Ke,mo,In,rn,Wn)=>{$(L,xe,Ke,In,mo,Wn,rn)},ne=ce(_.bands,Qr).find(L=>L.series[0]==
x),j=ne!=null?ne.dir:0,Qe=P.fillTo(_,x,P.min,P.max,j),$t=X(K(Qe,D,E,Z)),Ne,pe,Qt,Pt=z,qe=X(P.width*de),sn=!1,$n=null,jt=null,kn=null,co=null;g!=null&&(qe==0||p!=null)&&(sn=!0,$n=g.values(_,x,k,A),jt=new Map,
new Set($n).forEach(L=>{L!=null&&jt.set(L,new Path2D)}),qe>0&&(kn=p.values(_,x,k,A),co=new Map,new Set(kn).forEach(L=>{L!=null&&co.set(L,new Path2D)})));let{x0:fo,size:Yo}=f;if(fo!=null&&Yo!=null){H=1,
y=fo.values(_,x,k,A),fo.unit==2&&(y=y.map(Ke=>_.posToVal(G+Ke*z,M.key,!0)));let L=Yo.values(_,x,k,A);Yo.unit==2?pe=L[0]*z:pe=C(L[0],M,z,G)-C(0,M,z,G),Pt=vu(y,R,C,M,z,G,Pt),Qt=Pt-pe+J}else Pt=vu(y,R,C,
M,z,G,Pt),Qt=Pt*r+J,pe=Pt-Qt;Qt<1&&(Qt=0),qe>=pe/2&&(qe=0),Qt<5&&(X=Pu);let wl=Qt>0,Hn=Pt-Qt-(wl?qe:0);pe=X(qr(Hn,re,B)),Ne=(H==0?pe/2:H==De?0:pe)-H*De*((H==0?J/2:0)+(wl?qe/2:0));let gt={stroke:null,fill:null,
clip:null,band:null,gaps:null,flags:0},po=sn?null:new Path2D,gn=null;if(ne!=null)gn=_.data[ne.series[1]];else{let{y0:L,y1:xe}=f;L!=null&&xe!=null&&(R=xe.values(_,x,k,A),gn=L.values(_,x,k,A))}let jn=W*
pe,Y=vt*pe;for(let L=De==1?k:A;L>=k&&L<=A;L+=De){let xe=R[L];if(xe==null)continue;if(gn!=null){let xt=gn[L]??0;if(xe-xt==0)continue;$t=K(xt,D,E,Z)}let Ke=M.distr!=2||f!=null?y[L]:L,mo=C(Ke,M,z,G),In=K(
ce(xe,Qe),D,E,Z),rn=X(mo-Ne),Wn=X(yt(In,$t)),Dt=X(ln(In,$t)),It=Wn-Dt;if(xe!=null){let xt=xe<0?Y:jn,Kt=xe<0?jn:Y;sn?(qe>0&&kn[L]!=null&&ae(co.get(kn[L]),rn,Dt+Ft(qe/2),pe,yt(0,It-qe),xt,Kt),$n[L]!=null&&
ae(jt.get($n[L]),rn,Dt+Ft(qe/2),pe,yt(0,It-qe),xt,Kt)):ae(po,rn,Dt+Ft(qe/2),pe,yt(0,It-qe),xt,Kt),_e(_,x,L,rn-qe/2,Dt,pe+qe,It)}}return qe>0?gt.stroke=sn?co:po:sn||(gt._fill=P.width==0?P._fill:P._stroke??
P._fill,gt.width=0),gt.fill=sn?jt:po,gt})}function Bp(e,t){let n=ce(t?.alignGaps,0);return(o,l,s,r)=>io(o,l,(u,a,f,$,g,p,_,x,k,A,P)=>{[s,r]=ms(f,s,r);let y=u.pxRound,R=W=>y(p(W,$,A,x)),M=W=>y(_(W,g,P,
k)),D,C,K;$.ori==0?(D=bs,K=Bo,C=lc):(D=ws,K=Vo,C=sc);let G=$.dir*($.ori==0?1:-1),Z=R(a[G==1?s:r]),z=Z,E=[],X=[];for(let W=G==1?s:r;W>=s&&W<=r;W+=G)if(f[W]!=null){let De=a[W],ae=R(De);E.push(z=ae),X.push(
M(f[W]))}let H={stroke:e(E,X,D,K,C,y),fill:null,clip:null,band:null,gaps:null,flags:Wo},J=H.stroke,[B,re]=ei(o,l);if(u.fill!=null||B!=0){let W=H.fill=new Path2D(J),vt=u.fillTo(o,l,u.min,u.max,B),De=M(
vt);K(W,z,De),K(W,Z,De)}if(!u.spanGaps){let W=[];W.push(...ti(a,f,s,r,G,R,n)),H.gaps=W=u.gaps(o,l,s,r,W),H.clip=_s(W,$.ori,x,k,A,P)}return re!=0&&(H.band=re==2?[Sn(o,l,s,r,J,-1),Sn(o,l,s,r,J,1)]:Sn(o,
l,s,r,J,re)),H})}function Vp(e){return Bp(Up,e)}function Up(e,t,n,o,l,s){let r=e.length;if(r<2)return null;let u=new Path2D;if(n(u,e[0],t[0]),r==2)o(u,e[1],t[1]);else{let a=Array(r),f=Array(r-1),$=Array(
r-1),g=Array(r-1);for(let p=0;p<r-1;p++)$[p]=t[p+1]-t[p],g[p]=e[p+1]-e[p],f[p]=$[p]/g[p];a[0]=f[0];for(let p=1;p<r-1;p++)f[p]===0||f[p-1]===0||f[p-1]>0!=f[p]>0?a[p]=0:(a[p]=3*(g[p-1]+g[p])/((2*g[p]+g[p-
1])/f[p-1]+(g[p]+2*g[p-1])/f[p]),isFinite(a[p])||(a[p]=0));a[r-1]=f[r-2];for(let p=0;p<r-1;p++)l(u,e[p]+g[p]/3,t[p]+a[p]*g[p]/3,e[p+1]-g[p]/3,t[p+1]-a[p+1]*g[p]/3,e[p+1],t[p+1])}return u}var Ir=new Set;
function xu(){for(let e of Ir)e.syncRect(!0)}zo&&(so(Md,Fo,xu),so(Td,Fo,xu,!0),so(fs,Fo,()=>{it.pxRatio=de}));var Gp=ac(),Jp=rc();function Su(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(
e.slice(1))).map((s,r)=>Wr(s,r,t,n))}function Qp(e,t){return e.map((n,o)=>o==0?{}:Je({},t,n))}function Wr(e,t,n,o){return Je({},t==0?n:o,e)}function uc(e,t,n){return t==null?jo:[t,n]}var Kp=uc;function Yp(e,t,n){
return t==null?jo:ds(t,n,Gr,!0)}function cc(e,t,n,o){return t==null?jo:hs(t,n,e.scales[o].log,!1)}var Zp=cc;function fc(e,t,n,o){return t==null?jo:Ur(t,n,e.scales[o].log,!1)}var Xp=fc;function em(e,t,n,o,l){
let s=yt(nu(e),nu(t)),r=t-e,u=on(l/o*r,n);do{let a=n[u],f=o*a/r;if(f>=l&&s+(a<5?Fn.get(a):0)<=17)return[a,f]}while(++u<n.length);return[0,0]}function ku(e){let t,n;return e=e.replace(/(\d+)px/,(o,l)=>(t=
Ye((n=+l)*de))+"px"),[e,t,n]}function tm(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ve(t[2]*de,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function it(e,t,n){let o={mode:ce(e.mode,1)},l=o.
mode;function s(i,c,m,h){let b=c.valToPct(i);return h+m*(c.dir==-1?1-b:b)}function r(i,c,m,h){let b=c.valToPct(i);return h+m*(c.dir==-1?b:1-b)}function u(i,c,m,h){return c.ori==0?s(i,c,m,h):r(i,c,m,h)}
o.valToPosH=s,o.valToPosV=r;let a=!1;o.status=0;let f=o.root=Gt(ad);if(e.id!=null&&(f.id=e.id),qt(f,e.class),e.title){let i=Gt(fd,f);i.textContent=e.title}let $=nn("canvas"),g=o.ctx=$.getContext("2d"),
p=Gt(dd,f);so("click",p,i=>{i.target===x&&(ke!=ko||Oe!=Mo)&&ut.click(o,i)},!0);let _=o.under=Gt(pd,p);p.appendChild($);let x=o.over=Gt(md,p);e=Io(e);let k=+ce(e.pxAlign,1),A=yu(k);(e.plugins||[]).forEach(
i=>{i.opts&&(e=i.opts(o,e)||e)});let P=e.ms||.001,y=o.series=l==1?Su(e.series||[],mu,bu,!1):Qp(e.series||[null],_u),R=o.axes=Su(e.axes||[],pu,$u,!0),M=o.scales={},D=o.bands=e.bands||[];D.forEach(i=>{i.
fill=se(i.fill||null),i.dir=ce(i.dir,-1)});let C=l==2?y[1].facets[0].scale:y[0].scale,K={axes:nf,series:Yc},G=(e.drawOrder||["axes","series"]).map(i=>K[i]);function Z(i){let c=i.distr==3?m=>xn(m>0?m:i.
clamp(o,m,i.min,i.max,i.key)):i.distr==4?m=>Cr(m,i.asinh):i.distr==100?m=>i.fwd(m):m=>m;return m=>{let h=c(m),{_min:b,_max:w}=i,v=w-b;return(h-b)/v}}function z(i){let c=M[i];if(c==null){let m=(e.scales||
gl)[i]||gl;if(m.from!=null){z(m.from);let h=Je({},M[m.from],m,{key:i});h.valToPct=Z(h),M[i]=h}else{c=M[i]=Je({},i==C?Xu:qp,m),c.key=i;let h=c.time,b=c.range,w=qn(b);if((i!=C||l==2&&!h)&&(w&&(b[0]==null||
b[1]==null)&&(b={min:b[0]==null?Xa:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?Xa:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&gs(b))){let v=b;b=(S,T,N)=>T==null?jo:ds(T,N,v)}c.range=se(b||(h?Kp:i==C?c.distr==
3?Zp:c.distr==4?Xp:uc:c.distr==3?cc:c.distr==4?fc:Yp)),c.auto=se(w?!1:c.auto),c.clamp=se(c.clamp||Lp),c._min=c._max=null,c.valToPct=Z(c)}}}z("x"),z("y"),l==1&&y.forEach(i=>{z(i.scale)}),R.forEach(i=>{
z(i.scale)});for(let i in e.scales)z(i);let E=M[C],X=E.distr,H,J;E.ori==0?(qt(f,ud),H=s,J=r):(qt(f,cd),H=r,J=s);let B={};for(let i in M){let c=M[i];(c.min!=null||c.max!=null)&&(B[i]={min:c.min,max:c.max},
c.min=c.max=null)}let re=e.tzDate||(i=>new Date(Ye(i/P))),W=e.fmtDate||Kr,vt=P==1?up(re):dp(re),De=cu(re,uu(P==1?ap:fp,W)),ae=du(re,fu(mp,W)),_e=[],ne=o.legend=Je({},gp,e.legend),j=o.cursor=Je({},xp,{
drag:{y:l==2}},e.cursor),Qe=ne.show,$t=j.show,Ne=ne.markers;ne.idxs=_e,Ne.width=se(Ne.width),Ne.dash=se(Ne.dash),Ne.stroke=se(Ne.stroke),Ne.fill=se(Ne.fill);let pe,Qt,Pt,qe=[],sn=[],$n,jt=!1,kn={};if(ne.
live){let i=y[1]?y[1].values:null;jt=i!=null,$n=jt?i(o,1,0):{_:0};for(let c in $n)kn[c]=Br}if(Qe)if(pe=nn("table",wd,f),Pt=nn("tbody",null,pe),ne.mount(o,pe),jt){Qt=nn("thead",null,pe,Pt);let i=nn("tr",
null,Qt);nn("th",null,i);for(var co in $n)nn("th",ja,i).textContent=co}else qt(pe,vd),ne.live&&qt(pe,yd);let fo={show:!0},Yo={show:!1};function wl(i,c){if(c==0&&(jt||!ne.live||l==2))return jo;let m=[],
h=nn("tr",xd,Pt,Pt.childNodes[c]);qt(h,i.class),i.show||qt(h,lo);let b=nn("th",null,h);if(Ne.show){let S=Gt(Sd,b);if(c>0){let T=Ne.width(o,c);T&&(S.style.border=T+"px "+Ne.dash(o,c)+" "+Ne.stroke(o,c)),
S.style.background=Ne.fill(o,c)}}let w=Gt(ja,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,c>0&&(Ne.show||(w.style.color=i.width>0?Ne.stroke(o,c):Ne.fill(o,c)),gt("cli\
ck",b,S=>{if(j._lock)return;Bn(S);let T=y.indexOf(i);if((S.ctrlKey||S.metaKey)!=ne.isolate){let N=y.some((O,q)=>q>0&&q!=T&&O.show);y.forEach((O,q)=>{q>0&&un(q,N?q==T?fo:Yo:fo,!0,Ue.setSeries)})}else un(
T,{show:!i.show},!0,Ue.setSeries)},!1),$o&&gt(Ba,b,S=>{j._lock||(Bn(S),un(y.indexOf(i),Eo,!0,Ue.setSeries))},!1));for(var v in $n){let S=nn("td",kd,h);S.textContent="--",m.push(S)}return[h,m]}let Hn=new Map;
function gt(i,c,m,h=!0){let b=Hn.get(c)||{},w=j.bind[i](o,c,m,h);w&&(so(i,c,b[i]=w),Hn.set(c,b))}function po(i,c,m){let h=Hn.get(c)||{};for(let b in h)(i==null||b==i)&&(Lr(b,c,h[b]),delete h[b]);i==null&&
Hn.delete(c)}let gn=0,jn=0,Y=0,L=0,xe=0,Ke=0,mo=xe,In=Ke,rn=Y,Wn=L,Dt=0,It=0,xt=0,Kt=0;o.bbox={};let Ms=!1,yl=!1,ho=!1,zn=!1,vl=!1,Wt=!1;function Ts(i,c,m){(m||i!=o.width||c!=o.height)&&ri(i,c),yo(!1),
ho=!0,yl=!0,vo()}function ri(i,c){o.width=gn=Y=i,o.height=jn=L=c,xe=Ke=0,Bc(),Vc();let m=o.bbox;Dt=m.left=no(xe*de,.5),It=m.top=no(Ke*de,.5),xt=m.width=no(Y*de,.5),Kt=m.height=no(L*de,.5)}let Ic=3;function Wc(){
let i=!1,c=0;for(;!i;){c++;let m=ef(c),h=tf(c);i=c==Ic||m&&h,i||(ri(o.width,o.height),yl=!0)}}function zc({width:i,height:c}){Ts(i,c)}o.setSize=zc;function Bc(){let i=!1,c=!1,m=!1,h=!1;R.forEach((b,w)=>{
if(b.show&&b._show){let{side:v,_size:S}=b,T=v%2,N=b.label!=null?b.labelSize:0,O=S+N;O>0&&(T?(Y-=O,v==3?(xe+=O,h=!0):m=!0):(L-=O,v==0?(Ke+=O,i=!0):c=!0))}}),Vn[0]=i,Vn[1]=m,Vn[2]=c,Vn[3]=h,Y-=Mn[1]+Mn[3],
xe+=Mn[3],L-=Mn[2]+Mn[0],Ke+=Mn[0]}function Vc(){let i=xe+Y,c=Ke+L,m=xe,h=Ke;function b(w,v){switch(w){case 1:return i+=v,i-v;case 2:return c+=v,c-v;case 3:return m-=v,m+v;case 0:return h-=v,h+v}}R.forEach(
(w,v)=>{if(w.show&&w._show){let S=w.side;w._pos=b(S,w._size),w.label!=null&&(w._lpos=b(S,w.labelSize))}})}if(j.dataIdx==null){let i=j.hover,c=i.skip=new Set(i.skip??[]);c.add(void 0);let m=i.prox=se(i.
prox),h=i.bias??=0;j.dataIdx=(b,w,v,S)=>{if(w==0)return v;let T=v,N=m(b,w,v,S)??ye,O=N>=0&&N<ye,q=E.ori==0?Y:L,Q=j.left,fe=t[0],ue=t[w];if(c.has(ue[v])){T=null;let oe=null,U=null,I;if(h==0||h==-1)for(I=
v;oe==null&&I-- >0;)c.has(ue[I])||(oe=I);if(h==0||h==1)for(I=v;U==null&&I++<ue.length;)c.has(ue[I])||(U=I);if(oe!=null||U!=null)if(O){let Te=oe==null?-1/0:H(fe[oe],E,q,0),Fe=U==null?1/0:H(fe[U],E,q,0),
lt=Q-Te,be=Fe-Q;lt<=be?lt<=N&&(T=oe):be<=N&&(T=U)}else T=U==null?oe:oe==null?U:v-oe<=U-v?oe:U}else O&&Ze(Q-H(fe[v],E,q,0))>N&&(T=null);return T}}let Bn=i=>{j.event=i};j.idxs=_e,j._lock=!1;let mt=j.points;
mt.show=se(mt.show),mt.size=se(mt.size),mt.stroke=se(mt.stroke),mt.width=se(mt.width),mt.fill=se(mt.fill);let an=o.focus=Je({},e.focus||{alpha:.3},j.focus),$o=an.prox>=0,go=$o&&mt.one,zt=[],_o=[],bo=[];
function ii(i,c){let m=mt.show(o,c);if(m instanceof HTMLElement)return qt(m,bd),qt(m,i.class),hn(m,-10,-10,Y,L),x.insertBefore(m,zt[c]),m}function ai(i,c){if(l==1||c>0){let m=l==1&&M[i.scale].time,h=i.
value;i.value=m?su(h)?du(re,fu(h,W)):h||ae:h||Np,i.label=i.label||(m?kp:Sp)}if(go||c>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Gp||qd,i.fillTo=se(i.fillTo||Fp),i.pxAlign=+ce(i.pxAlign,k),i.pxRound=
yu(i.pxAlign),i.stroke=se(i.stroke||null),i.fill=se(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let m=Op(yt(1,i.width),1),h=i.points=Je({},{size:m,width:yt(1,m*.2),stroke:i.stroke,space:m*2,
paths:Jp,_stroke:null,_fill:null},i.points);h.show=se(h.show),h.filter=se(h.filter),h.fill=se(h.fill),h.stroke=se(h.stroke),h.paths=se(h.paths),h.pxAlign=i.pxAlign}if(Qe){let m=wl(i,c);qe.splice(c,0,m[0]),
sn.splice(c,0,m[1]),ne.values.push(null)}if($t){_e.splice(c,0,null);let m=null;go?c==0&&(m=ii(i,c)):c>0&&(m=ii(i,c)),zt.splice(c,0,m),_o.splice(c,0,0),bo.splice(c,0,0)}ot("addSeries",c)}function Uc(i,c){
c=c??y.length,i=l==1?Wr(i,c,mu,bu):Wr(i,c,{},_u),y.splice(c,0,i),ai(y[c],c)}o.addSeries=Uc;function Gc(i){if(y.splice(i,1),Qe){ne.values.splice(i,1),sn.splice(i,1);let c=qe.splice(i,1)[0];po(null,c.firstChild),
c.remove()}$t&&(_e.splice(i,1),zt.splice(i,1)[0].remove(),_o.splice(i,1),bo.splice(i,1)),ot("delSeries",i)}o.delSeries=Gc;let Vn=[!1,!1,!1,!1];function Jc(i,c){if(i._show=i.show,i.show){let m=i.side%2,
h=M[i.scale];h==null&&(i.scale=m?y[1].scale:C,h=M[i.scale]);let b=h.time;i.size=se(i.size),i.space=se(i.space),i.rotate=se(i.rotate),qn(i.incrs)&&i.incrs.forEach(v=>{!Fn.has(v)&&Fn.set(v,Ou(v))}),i.incrs=
se(i.incrs||(h.distr==2?sp:b?P==1?ip:cp:oo)),i.splits=se(i.splits||(b&&h.distr==1?vt:h.distr==3?Fr:h.distr==4?Ep:Tp)),i.stroke=se(i.stroke),i.grid.stroke=se(i.grid.stroke),i.ticks.stroke=se(i.ticks.stroke),
i.border.stroke=se(i.border.stroke);let w=i.values;i.values=qn(w)&&!qn(w[0])?se(w):b?qn(w)?cu(re,uu(w,W)):su(w)?pp(re,w):w||De:w||Mp,i.filter=se(i.filter||(h.distr>=3&&h.log==10?Pp:h.distr==3&&h.log==
2?Dp:Du)),i.font=ku(i.font),i.labelFont=ku(i.labelFont),i._size=i.size(o,null,c,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Vn[c]=!0,i._el=Gt(hd,p))}}function Zo(i,c,m,h){
let[b,w,v,S]=m,T=c%2,N=0;return T==0&&(S||w)&&(N=c==0&&!b||c==2&&!v?Ye(pu.size/3):0),T==1&&(b||v)&&(N=c==1&&!w||c==3&&!S?Ye($u.size/2):0),N}let ui=o.padding=(e.padding||[Zo,Zo,Zo,Zo]).map(i=>se(ce(i,Zo))),
Mn=o._padding=ui.map((i,c)=>i(o,c,Vn,0)),at,Xe=null,et=null,xl=l==1?y[0].idxs:null,Yt=null,Xo=!1;function ci(i,c){if(t=i??[],o.data=o._data=t,l==2){at=0;for(let m=1;m<y.length;m++)at+=t[m][0].length}else{
t.length==0&&(o.data=o._data=t=[[]]),Yt=t[0],at=Yt.length;let m=t;if(X==2){m=t.slice();let h=m[0]=Array(at);for(let b=0;b<at;b++)h[b]=b}o._data=t=m}if(yo(!0),ot("setData"),X==2&&(ho=!0),c!==!1){let m=E;
m.auto(o,Xo)?Es():En(C,m.min,m.max),zn=zn||j.left>=0,Wt=!0,vo()}}o.setData=ci;function Es(){Xo=!0;let i,c;l==1&&(at>0?(Xe=xl[0]=0,et=xl[1]=at-1,i=t[0][Xe],c=t[0][et],X==2?(i=Xe,c=et):i==c&&(X==3?[i,c]=
hs(i,i,E.log,!1):X==4?[i,c]=Ur(i,i,E.log,!1):E.time?c=i+Ye(86400/P):[i,c]=ds(i,c,Gr,!0))):(Xe=xl[0]=i=null,et=xl[1]=c=null)),En(C,i,c)}let Sl,wo,Cs,As,Ps,Ds,Ns,Os,Rs,St;function fi(i,c,m,h,b,w){i??=Wa,
m??=Qr,h??="butt",b??=Wa,w??="round",i!=Sl&&(g.strokeStyle=Sl=i),b!=wo&&(g.fillStyle=wo=b),c!=Cs&&(g.lineWidth=Cs=c),w!=Ps&&(g.lineJoin=Ps=w),h!=Ds&&(g.lineCap=Ds=h),m!=As&&g.setLineDash(As=m)}function di(i,c,m,h){
c!=wo&&(g.fillStyle=wo=c),i!=Ns&&(g.font=Ns=i),m!=Os&&(g.textAlign=Os=m),h!=Rs&&(g.textBaseline=Rs=h)}function Ls(i,c,m,h,b=0){if(h.length>0&&i.auto(o,Xo)&&(c==null||c.min==null)){let w=ce(Xe,0),v=ce(
et,h.length-1),S=m.min==null?Pd(h,w,v,b,i.distr==3):[m.min,m.max];i.min=ln(i.min,m.min=S[0]),i.max=yt(i.max,m.max=S[1])}}let pi={min:null,max:null};function Qc(){for(let h in M){let b=M[h];B[h]==null&&
(b.min==null||B[C]!=null&&b.auto(o,Xo))&&(B[h]=pi)}for(let h in M){let b=M[h];B[h]==null&&b.from!=null&&B[b.from]!=null&&(B[h]=pi)}B[C]!=null&&yo(!0);let i={};for(let h in B){let b=B[h];if(b!=null){let w=i[h]=
Io(M[h],jd);if(b.min!=null)Je(w,b);else if(h!=C||l==2)if(at==0&&w.from==null){let v=w.range(o,null,null,h);w.min=v[0],w.max=v[1]}else w.min=ye,w.max=-ye}}if(at>0){y.forEach((h,b)=>{if(l==1){let w=h.scale,
v=B[w];if(v==null)return;let S=i[w];if(b==0){let T=S.range(o,S.min,S.max,w);S.min=T[0],S.max=T[1],Xe=on(S.min,t[0]),et=on(S.max,t[0]),et-Xe>1&&(t[0][Xe]<S.min&&Xe++,t[0][et]>S.max&&et--),h.min=Yt[Xe],
h.max=Yt[et]}else h.show&&h.auto&&Ls(S,v,h,t[b],h.sorted);h.idxs[0]=Xe,h.idxs[1]=et}else if(b>0&&h.show&&h.auto){let[w,v]=h.facets,S=w.scale,T=v.scale,[N,O]=t[b],q=i[S],Q=i[T];q!=null&&Ls(q,B[S],w,N,w.
sorted),Q!=null&&Ls(Q,B[T],v,O,v.sorted),h.min=v.min,h.max=v.max}});for(let h in i){let b=i[h],w=B[h];if(b.from==null&&(w==null||w.min==null)){let v=b.range(o,b.min==ye?null:b.min,b.max==-ye?null:b.max,
h);b.min=v[0],b.max=v[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let v=b.range(o,w.min,w.max,h);b.min=v[0],b.max=v[1]}}}let c={},m=!1;for(let h in i){
let b=i[h],w=M[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let v=w.distr;w._min=v==3?xn(w.min):v==4?Cr(w.min,w.asinh):v==100?w.fwd(w.min):w.min,w._max=v==3?xn(w.max):v==4?Cr(w.max,w.asinh):
v==100?w.fwd(w.max):w.max,c[h]=m=!0}}if(m){y.forEach((h,b)=>{l==2?b>0&&c.y&&(h._paths=null):c[h.scale]&&(h._paths=null)});for(let h in c)ho=!0,ot("setScale",h);$t&&j.left>=0&&(zn=Wt=!0)}for(let h in B)
B[h]=null}function Kc(i){let c=qr(Xe-1,0,at-1),m=qr(et+1,0,at-1);for(;i[c]==null&&c>0;)c--;for(;i[m]==null&&m<at-1;)m++;return[c,m]}function Yc(){if(at>0){let i=y.some(c=>c._focus)&&St!=an.alpha;i&&(g.
globalAlpha=St=an.alpha),y.forEach((c,m)=>{if(m>0&&c.show&&(mi(m,!1),mi(m,!0),c._paths==null)){let h=St;St!=c.alpha&&(g.globalAlpha=St=c.alpha);let b=l==2?[0,t[m][0].length-1]:Kc(t[m]);c._paths=c.paths(
o,m,b[0],b[1]),St!=h&&(g.globalAlpha=St=h)}}),y.forEach((c,m)=>{if(m>0&&c.show){let h=St;St!=c.alpha&&(g.globalAlpha=St=c.alpha),c._paths!=null&&hi(m,!1);{let b=c._paths!=null?c._paths.gaps:null,w=c.points.
show(o,m,Xe,et,b),v=c.points.filter(o,m,w,b);(w||v)&&(c.points._paths=c.points.paths(o,m,Xe,et,v),hi(m,!0))}St!=h&&(g.globalAlpha=St=h),ot("drawSeries",m)}}),i&&(g.globalAlpha=St=1)}}function mi(i,c){
let m=c?y[i].points:y[i];m._stroke=m.stroke(o,i),m._fill=m.fill(o,i)}function hi(i,c){let m=c?y[i].points:y[i],{stroke:h,fill:b,clip:w,flags:v,_stroke:S=m._stroke,_fill:T=m._fill,_width:N=m.width}=m._paths;
N=ve(N*de,3);let O=null,q=N%2/2;c&&T==null&&(T=N>0?"#fff":S);let Q=m.pxAlign==1&&q>0;if(Q&&g.translate(q,q),!c){let fe=Dt-N/2,ue=It-N/2,oe=xt+N,U=Kt+N;O=new Path2D,O.rect(fe,ue,oe,U)}c?qs(S,N,m.dash,m.
cap,T,h,b,v,w):Zc(i,S,N,m.dash,m.cap,T,h,b,v,O,w),Q&&g.translate(-q,-q)}function Zc(i,c,m,h,b,w,v,S,T,N,O){let q=!1;T!=0&&D.forEach((Q,fe)=>{if(Q.series[0]==i){let ue=y[Q.series[1]],oe=t[Q.series[1]],
U=(ue._paths||gl).band;qn(U)&&(U=Q.dir==1?U[0]:U[1]);let I,Te=null;ue.show&&U&&Nd(oe,Xe,et)?(Te=Q.fill(o,fe)||w,I=ue._paths.clip):U=null,qs(c,m,h,b,Te,v,S,T,N,O,I,U),q=!0}}),q||qs(c,m,h,b,w,v,S,T,N,O)}
let $i=Wo|jr;function qs(i,c,m,h,b,w,v,S,T,N,O,q){fi(i,c,m,h,b),(T||N||q)&&(g.save(),T&&g.clip(T),N&&g.clip(N)),q?(S&$i)==$i?(g.clip(q),O&&g.clip(O),Ml(b,v),kl(i,w,c)):S&jr?(Ml(b,v),g.clip(q),kl(i,w,c)):
S&Wo&&(g.save(),g.clip(q),O&&g.clip(O),Ml(b,v),g.restore(),kl(i,w,c)):(Ml(b,v),kl(i,w,c)),(T||N||q)&&g.restore()}function kl(i,c,m){m>0&&(c instanceof Map?c.forEach((h,b)=>{g.strokeStyle=Sl=b,g.stroke(
h)}):c!=null&&i&&g.stroke(c))}function Ml(i,c){c instanceof Map?c.forEach((m,h)=>{g.fillStyle=wo=h,g.fill(m)}):c!=null&&i&&g.fill(c)}function Xc(i,c,m,h){let b=R[i],w;if(h<=0)w=[0,0];else{let v=b._space=
b.space(o,i,c,m,h),S=b._incrs=b.incrs(o,i,c,m,h,v);w=em(c,m,S,h,v)}return b._found=w}function Fs(i,c,m,h,b,w,v,S,T,N){let O=v%2/2;k==1&&g.translate(O,O),fi(S,v,T,N,S),g.beginPath();let q,Q,fe,ue,oe=b+
(h==0||h==3?-w:w);m==0?(Q=b,ue=oe):(q=b,fe=oe);for(let U=0;U<i.length;U++)c[U]!=null&&(m==0?q=fe=i[U]:Q=ue=i[U],g.moveTo(q,Q),g.lineTo(fe,ue));g.stroke(),k==1&&g.translate(-O,-O)}function ef(i){let c=!0;
return R.forEach((m,h)=>{if(!m.show)return;let b=M[m.scale];if(b.min==null){m._show&&(c=!1,m._show=!1,yo(!1));return}else m._show||(c=!1,m._show=!0,yo(!1));let w=m.side,v=w%2,{min:S,max:T}=b,[N,O]=Xc(
h,S,T,v==0?Y:L);if(O==0)return;let q=b.distr==2,Q=m._splits=m.splits(o,h,S,T,N,O,q),fe=b.distr==2?Q.map(I=>Yt[I]):Q,ue=b.distr==2?Yt[Q[1]]-Yt[Q[0]]:N,oe=m._values=m.values(o,m.filter(o,fe,h,O,ue),h,O,
ue);m._rotate=w==2?m.rotate(o,oe,h,O):0;let U=m._size;m._size=Jt(m.size(o,oe,h,i)),U!=null&&m._size!=U&&(c=!1)}),c}function tf(i){let c=!0;return ui.forEach((m,h)=>{let b=m(o,h,Vn,i);b!=Mn[h]&&(c=!1),
Mn[h]=b}),c}function nf(){for(let i=0;i<R.length;i++){let c=R[i];if(!c.show||!c._show)continue;let m=c.side,h=m%2,b,w,v=c.stroke(o,i),S=m==0||m==3?-1:1,[T,N]=c._found;if(c.label!=null){let bt=c.labelGap*
S,Rt=Ye((c._lpos+bt)*de);di(c.labelFont[0],v,"center",m==2?"top":Ia),g.save(),h==1?(b=w=0,g.translate(Rt,Ye(It+Kt/2)),g.rotate((m==3?-cs:cs)/2)):(b=Ye(Dt+xt/2),w=Rt);let Jn=Au(c.label)?c.label(o,i,T,N):
c.label;g.fillText(Jn,b,w),g.restore()}if(N==0)continue;let O=M[c.scale],q=h==0?xt:Kt,Q=h==0?Dt:It,fe=c._splits,ue=O.distr==2?fe.map(bt=>Yt[bt]):fe,oe=O.distr==2?Yt[fe[1]]-Yt[fe[0]]:T,U=c.ticks,I=c.border,
Te=U.show?U.size:0,Fe=Ye(Te*de),lt=Ye((c.alignTo==2?c._size-Te-c.gap:c.gap)*de),be=c._rotate*-cs/180,He=A(c._pos*de),Nt=(Fe+lt)*S,_t=He+Nt;w=h==0?_t:0,b=h==1?_t:0;let Bt=c.font[0],Zt=c.align==1?Lo:c.align==
2?Mr:be>0?Lo:be<0?Mr:h==0?"center":m==3?Mr:Lo,fn=be||h==1?"middle":m==2?"top":Ia;di(Bt,v,Zt,fn);let Ot=c.font[1]*c.lineGap,Vt=fe.map(bt=>A(u(bt,O,q,Q))),Xt=c._values;for(let bt=0;bt<Xt.length;bt++){let Rt=Xt[bt];
if(Rt!=null){h==0?b=Vt[bt]:w=Vt[bt],Rt=""+Rt;let Jn=Rt.indexOf(`
`)==-1?[Rt]:Rt.split(/\n/gm);for(let wt=0;wt<Jn.length;wt++){let Ri=Jn[wt];be?(g.save(),g.translate(b,w+wt*Ot),g.rotate(be),g.fillText(Ri,0,0),g.restore()):g.fillText(Ri,b,w+wt*Ot)}}}U.show&&Fs(Vt,U.filter(
o,ue,i,N,oe),h,m,He,Fe,ve(U.width*de,3),U.stroke(o,i),U.dash,U.cap);let dn=c.grid;dn.show&&Fs(Vt,dn.filter(o,ue,i,N,oe),h,h==0?2:1,h==0?It:Dt,h==0?Kt:xt,ve(dn.width*de,3),dn.stroke(o,i),dn.dash,dn.cap),
I.show&&Fs([He],[1],h==0?1:0,h==0?1:2,h==1?It:Dt,h==1?Kt:xt,ve(I.width*de,3),I.stroke(o,i),I.dash,I.cap)}ot("drawAxes")}function yo(i){y.forEach((c,m)=>{m>0&&(c._paths=null,i&&(l==1?(c.min=null,c.max=
null):c.facets.forEach(h=>{h.min=null,h.max=null})))})}let Tl=!1,Hs=!1,el=[];function of(){Hs=!1;for(let i=0;i<el.length;i++)ot(...el[i]);el.length=0}function vo(){Tl||(Gd(gi),Tl=!0)}function lf(i,c=!1){
Tl=!0,Hs=c,i(o),gi(),c&&el.length>0&&queueMicrotask(of)}o.batch=lf;function gi(){if(Ms&&(Qc(),Ms=!1),ho&&(Wc(),ho=!1),yl){if(Pe(_,Lo,xe),Pe(_,"top",Ke),Pe(_,pl,Y),Pe(_,ml,L),Pe(x,Lo,xe),Pe(x,"top",Ke),
Pe(x,pl,Y),Pe(x,ml,L),Pe(p,pl,gn),Pe(p,ml,jn),$.width=Ye(gn*de),$.height=Ye(jn*de),R.forEach(({_el:i,_show:c,_size:m,_pos:h,side:b})=>{if(i!=null)if(c){let w=b===3||b===0?m:0,v=b%2==1;Pe(i,v?"left":"t\
op",h-w),Pe(i,v?"width":"height",m),Pe(i,v?"top":"left",v?Ke:xe),Pe(i,v?"height":"width",v?L:Y),Rr(i,lo)}else qt(i,lo)}),Sl=wo=Cs=Ps=Ds=Ns=Os=Rs=As=null,St=1,ol(!0),xe!=mo||Ke!=In||Y!=rn||L!=Wn){yo(!1);
let i=Y/rn,c=L/Wn;if($t&&!zn&&j.left>=0){j.left*=i,j.top*=c,xo&&hn(xo,Ye(j.left),0,Y,L),So&&hn(So,0,Ye(j.top),Y,L);for(let m=0;m<zt.length;m++){let h=zt[m];h!=null&&(_o[m]*=i,bo[m]*=c,hn(h,Jt(_o[m]),Jt(
bo[m]),Y,L))}}if(Me.show&&!vl&&Me.left>=0&&Me.width>0){Me.left*=i,Me.width*=i,Me.top*=c,Me.height*=c;for(let m in Vs)Pe(To,m,Me[m])}mo=xe,In=Ke,rn=Y,Wn=L}ot("setSize"),yl=!1}gn>0&&jn>0&&(g.clearRect(0,
0,$.width,$.height),ot("drawClear"),G.forEach(i=>i()),ot("draw")),Me.show&&vl&&(El(Me),vl=!1),$t&&zn&&(Gn(null,!0,!1),zn=!1),ne.show&&ne.live&&Wt&&(zs(),Wt=!1),a||(a=!0,o.status=1,ot("ready")),Xo=!1,Tl=
!1}o.redraw=(i,c)=>{ho=c||!1,i!==!1?En(C,E.min,E.max):vo()};function js(i,c){let m=M[i];if(m.from==null){if(at==0){let h=m.range(o,c.min,c.max,i);c.min=h[0],c.max=h[1]}if(c.min>c.max){let h=c.min;c.min=
c.max,c.max=h}if(at>1&&c.min!=null&&c.max!=null&&c.max-c.min<1e-16)return;i==C&&m.distr==2&&at>0&&(c.min=on(c.min,t[0]),c.max=on(c.max,t[0]),c.min==c.max&&c.max++),B[i]=c,Ms=!0,vo()}}o.setScale=js;let Is,
Ws,xo,So,_i,bi,ko,Mo,wi,yi,ke,Oe,Tn=!1,ut=j.drag,tt=ut.x,nt=ut.y;$t&&(j.x&&(Is=Gt(gd,x)),j.y&&(Ws=Gt(_d,x)),E.ori==0?(xo=Is,So=Ws):(xo=Ws,So=Is),ke=j.left,Oe=j.top);let Me=o.select=Je({show:!0,over:!0,
left:0,width:0,top:0,height:0},e.select),To=Me.show?Gt($d,Me.over?x:_):null;function El(i,c){if(Me.show){for(let m in i)Me[m]=i[m],m in Vs&&Pe(To,m,i[m]);c!==!1&&ot("setSelect")}}o.setSelect=El;function sf(i){
if(y[i].show)Qe&&Rr(qe[i],lo);else if(Qe&&qt(qe[i],lo),$t){let m=go?zt[0]:zt[i];m!=null&&hn(m,-10,-10,Y,L)}}function En(i,c,m){js(i,{min:c,max:m})}function un(i,c,m,h){c.focus!=null&&ff(i),c.show!=null&&
y.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=c.show,sf(w),l==2?(En(b.facets[0].scale,null,null),En(b.facets[1].scale,null,null)):En(b.scale,null,null),vo())}),m!==!1&&ot("setSeries",i,c),h&&ll("set\
Series",o,i,c)}o.setSeries=un;function rf(i,c){Je(D[i],c)}function af(i,c){i.fill=se(i.fill||null),i.dir=ce(i.dir,-1),c=c??D.length,D.splice(c,0,i)}function uf(i){i==null?D.length=0:D.splice(i,1)}o.addBand=
af,o.setBand=rf,o.delBand=uf;function cf(i,c){y[i].alpha=c,$t&&zt[i]!=null&&(zt[i].style.opacity=c),Qe&&qe[i]&&(qe[i].style.opacity=c)}let _n,Cn,Un,Eo={focus:!0};function ff(i){if(i!=Un){let c=i==null,
m=an.alpha!=1;y.forEach((h,b)=>{if(l==1||b>0){let w=c||b==0||b==i;h._focus=c?null:w,m&&cf(b,w?1:an.alpha)}}),Un=i,m&&vo()}}Qe&&$o&&gt(Va,pe,i=>{j._lock||(Bn(i),Un!=null&&un(null,Eo,!0,Ue.setSeries))});
function cn(i,c,m){let h=M[c];m&&(i=i/de-(h.ori==1?Ke:xe));let b=Y;h.ori==1&&(b=L,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,v=h._max,S=i/b,T=w+(v-w)*S,N=h.distr;return N==3?Ho(10,T):N==4?Rd(T,h.asinh):N==
100?h.bwd(T):T}function df(i,c){let m=cn(i,C,c);return on(m,t[0],Xe,et)}o.valToIdx=i=>on(i,t[0]),o.posToIdx=df,o.posToVal=cn,o.valToPos=(i,c,m)=>M[c].ori==0?s(i,M[c],m?xt:Y,m?Dt:0):r(i,M[c],m?Kt:L,m?It:
0),o.setCursor=(i,c,m)=>{ke=i.left,Oe=i.top,Gn(null,c,m)};function vi(i,c){Pe(To,Lo,Me.left=i),Pe(To,pl,Me.width=c)}function xi(i,c){Pe(To,"top",Me.top=i),Pe(To,ml,Me.height=c)}let tl=E.ori==0?vi:xi,nl=E.
ori==1?vi:xi;function pf(){if(Qe&&ne.live)for(let i=l==2?1:0;i<y.length;i++){if(i==0&&jt)continue;let c=ne.values[i],m=0;for(let h in c)sn[i][m++].firstChild.nodeValue=c[h]}}function zs(i,c){if(i!=null&&
(i.idxs?i.idxs.forEach((m,h)=>{_e[h]=m}):Hd(i.idx)||_e.fill(i.idx),ne.idx=_e[0]),Qe&&ne.live){for(let m=0;m<y.length;m++)(m>0||l==1&&!jt)&&mf(m,_e[m]);pf()}Wt=!1,c!==!1&&ot("setLegend")}o.setLegend=zs;
function mf(i,c){let m=y[i],h=i==0&&X==2?Yt:t[i],b;jt?b=m.values(o,i,c)??kn:(b=m.value(o,c==null?null:h[c],i,c),b=b==null?kn:{_:b}),ne.values[i]=b}function Gn(i,c,m){wi=ke,yi=Oe,[ke,Oe]=j.move(o,ke,Oe),
j.left=ke,j.top=Oe,$t&&(xo&&hn(xo,Ye(ke),0,Y,L),So&&hn(So,0,Ye(Oe),Y,L));let h,b=Xe>et;_n=ye,Cn=null;let w=E.ori==0?Y:L,v=E.ori==1?Y:L;if(ke<0||at==0||b){h=j.idx=null;for(let S=0;S<y.length;S++){let T=zt[S];
T!=null&&hn(T,-10,-10,Y,L)}$o&&un(null,Eo,!0,i==null&&Ue.setSeries),ne.live&&(_e.fill(h),Wt=!0)}else{let S,T,N;l==1&&(S=E.ori==0?ke:Oe,T=cn(S,C),h=j.idx=on(T,t[0],Xe,et),N=H(t[0][h],E,w,0));let O=-10,
q=-10,Q=0,fe=0,ue=!0,oe="",U="";for(let I=l==2?1:0;I<y.length;I++){let Te=y[I],Fe=_e[I],lt=Fe==null?null:l==1?t[I][Fe]:t[I][1][Fe],be=j.dataIdx(o,I,h,T),He=be==null?null:l==1?t[I][be]:t[I][1][be];if(Wt=
Wt||He!=lt||be!=Fe,_e[I]=be,I>0&&Te.show){let Nt=be==null?-10:be==h?N:H(l==1?t[0][be]:t[I][0][be],E,w,0),_t=He==null?-10:J(He,l==1?M[Te.scale]:M[Te.facets[1].scale],v,0);if($o&&He!=null){let Bt=E.ori==
1?ke:Oe,Zt=Ze(an.dist(o,I,be,_t,Bt));if(Zt<_n){let fn=an.bias;if(fn!=0){let Ot=cn(Bt,Te.scale),Vt=He>=0?1:-1,Xt=Ot>=0?1:-1;Xt==Vt&&(Xt==1?fn==1?He>=Ot:He<=Ot:fn==1?He<=Ot:He>=Ot)&&(_n=Zt,Cn=I)}else _n=
Zt,Cn=I}}if(Wt||go){let Bt,Zt;E.ori==0?(Bt=Nt,Zt=_t):(Bt=_t,Zt=Nt);let fn,Ot,Vt,Xt,dn,bt,Rt=!0,Jn=mt.bbox;if(Jn!=null){Rt=!1;let wt=Jn(o,I);Vt=wt.left,Xt=wt.top,fn=wt.width,Ot=wt.height}else Vt=Bt,Xt=
Zt,fn=Ot=mt.size(o,I);if(bt=mt.fill(o,I),dn=mt.stroke(o,I),go)I==Cn&&_n<=an.prox&&(O=Vt,q=Xt,Q=fn,fe=Ot,ue=Rt,oe=bt,U=dn);else{let wt=zt[I];wt!=null&&(_o[I]=Vt,bo[I]=Xt,Za(wt,fn,Ot,Rt),Ka(wt,bt,dn),hn(
wt,Jt(Vt),Jt(Xt),Y,L))}}}}if(go){let I=an.prox,Te=Un==null?_n<=I:_n>I||Cn!=Un;if(Wt||Te){let Fe=zt[0];Fe!=null&&(_o[0]=O,bo[0]=q,Za(Fe,Q,fe,ue),Ka(Fe,oe,U),hn(Fe,Jt(O),Jt(q),Y,L))}}}if(Me.show&&Tn)if(i!=
null){let[S,T]=Ue.scales,[N,O]=Ue.match,[q,Q]=i.cursor.sync.scales,fe=i.cursor.drag;if(tt=fe._x,nt=fe._y,tt||nt){let{left:ue,top:oe,width:U,height:I}=i.select,Te=i.scales[q].ori,Fe=i.posToVal,lt,be,He,
Nt,_t,Bt=S!=null&&N(S,q),Zt=T!=null&&O(T,Q);Bt&&tt?(Te==0?(lt=ue,be=U):(lt=oe,be=I),He=M[S],Nt=H(Fe(lt,q),He,w,0),_t=H(Fe(lt+be,q),He,w,0),tl(ln(Nt,_t),Ze(_t-Nt))):tl(0,w),Zt&&nt?(Te==1?(lt=ue,be=U):(lt=
oe,be=I),He=M[T],Nt=J(Fe(lt,Q),He,v,0),_t=J(Fe(lt+be,Q),He,v,0),nl(ln(Nt,_t),Ze(_t-Nt))):nl(0,v)}else Us()}else{let S=Ze(wi-_i),T=Ze(yi-bi);if(E.ori==1){let Q=S;S=T,T=Q}tt=ut.x&&S>=ut.dist,nt=ut.y&&T>=
ut.dist;let N=ut.uni;N!=null?tt&&nt&&(tt=S>=N,nt=T>=N,!tt&&!nt&&(T>S?nt=!0:tt=!0)):ut.x&&ut.y&&(tt||nt)&&(tt=nt=!0);let O,q;tt&&(E.ori==0?(O=ko,q=ke):(O=Mo,q=Oe),tl(ln(O,q),Ze(q-O)),nt||nl(0,v)),nt&&(E.
ori==1?(O=ko,q=ke):(O=Mo,q=Oe),nl(ln(O,q),Ze(q-O)),tt||tl(0,w)),!tt&&!nt&&(tl(0,0),nl(0,0))}if(ut._x=tt,ut._y=nt,i==null){if(m){if(Oi!=null){let[S,T]=Ue.scales;Ue.values[0]=S!=null?cn(E.ori==0?ke:Oe,S):
null,Ue.values[1]=T!=null?cn(E.ori==1?ke:Oe,T):null}ll(Tr,o,ke,Oe,Y,L,h)}if($o){let S=m&&Ue.setSeries,T=an.prox;Un==null?_n<=T&&un(Cn,Eo,!0,S):_n>T?un(null,Eo,!0,S):Cn!=Un&&un(Cn,Eo,!0,S)}}Wt&&(ne.idx=
h,zs()),c!==!1&&ot("setCursor")}let An=null;Object.defineProperty(o,"rect",{get(){return An==null&&ol(!1),An}});function ol(i=!1){i?An=null:(An=x.getBoundingClientRect(),ot("syncRect",An))}function Si(i,c,m,h,b,w,v){
j._lock||Tn&&i!=null&&i.movementX==0&&i.movementY==0||(Bs(i,c,m,h,b,w,v,!1,i!=null),i!=null?Gn(null,!0,!0):Gn(c,!0,!1))}function Bs(i,c,m,h,b,w,v,S,T){if(An==null&&ol(!1),Bn(i),i!=null)m=i.clientX-An.
left,h=i.clientY-An.top;else{if(m<0||h<0){ke=-10,Oe=-10;return}let[N,O]=Ue.scales,q=c.cursor.sync,[Q,fe]=q.values,[ue,oe]=q.scales,[U,I]=Ue.match,Te=c.axes[0].side%2==1,Fe=E.ori==0?Y:L,lt=E.ori==1?Y:L,
be=Te?w:b,He=Te?b:w,Nt=Te?h:m,_t=Te?m:h;if(ue!=null?m=U(N,ue)?u(Q,M[N],Fe,0):-10:m=Fe*(Nt/be),oe!=null?h=I(O,oe)?u(fe,M[O],lt,0):-10:h=lt*(_t/He),E.ori==1){let Bt=m;m=h,h=Bt}}T&&(c==null||c.cursor.event.
type==Tr)&&((m<=1||m>=Y-1)&&(m=no(m,Y)),(h<=1||h>=L-1)&&(h=no(h,L))),S?(_i=m,bi=h,[ko,Mo]=j.move(o,m,h)):(ke=m,Oe=h)}let Vs={width:0,height:0,left:0,top:0};function Us(){El(Vs,!1)}let ki,Mi,Ti,Ei;function Ci(i,c,m,h,b,w,v){
Tn=!0,tt=nt=ut._x=ut._y=!1,Bs(i,c,m,h,b,w,v,!0,!1),i!=null&&(gt(Er,Nr,Ai,!1),ll(za,o,ko,Mo,Y,L,null));let{left:S,top:T,width:N,height:O}=Me;ki=S,Mi=T,Ti=N,Ei=O}function Ai(i,c,m,h,b,w,v){Tn=ut._x=ut._y=
!1,Bs(i,c,m,h,b,w,v,!1,!0);let{left:S,top:T,width:N,height:O}=Me,q=N>0||O>0,Q=ki!=S||Mi!=T||Ti!=N||Ei!=O;if(q&&Q&&El(Me),ut.setScale&&q&&Q){let fe=S,ue=N,oe=T,U=O;if(E.ori==1&&(fe=T,ue=O,oe=S,U=N),tt&&
En(C,cn(fe,C),cn(fe+ue,C)),nt)for(let I in M){let Te=M[I];I!=C&&Te.from==null&&Te.min!=ye&&En(I,cn(oe+U,I),cn(oe,I))}Us()}else j.lock&&(j._lock=!j._lock,Gn(c,!0,i!=null));i!=null&&(po(Er,Nr),ll(Er,o,ke,
Oe,Y,L,null))}function hf(i,c,m,h,b,w,v){if(j._lock)return;Bn(i);let S=Tn;if(Tn){let T=!0,N=!0,O=10,q,Q;E.ori==0?(q=tt,Q=nt):(q=nt,Q=tt),q&&Q&&(T=ke<=O||ke>=Y-O,N=Oe<=O||Oe>=L-O),q&&T&&(ke=ke<ko?0:Y),
Q&&N&&(Oe=Oe<Mo?0:L),Gn(null,!0,!0),Tn=!1}ke=-10,Oe=-10,_e.fill(null),Gn(null,!0,!0),S&&(Tn=S)}function Pi(i,c,m,h,b,w,v){j._lock||(Bn(i),Es(),Us(),i!=null&&ll(Ua,o,ke,Oe,Y,L,null))}function Di(){R.forEach(
tm),Ts(o.width,o.height,!0)}so(fs,Fo,Di);let Co={};Co.mousedown=Ci,Co.mousemove=Si,Co.mouseup=Ai,Co.dblclick=Pi,Co.setSeries=(i,c,m,h)=>{let b=Ue.match[2];m=b(o,c,m),m!=-1&&un(m,h,!0,!1)},$t&&(gt(za,x,
Ci),gt(Tr,x,Si),gt(Ba,x,i=>{Bn(i),ol(!1)}),gt(Va,x,hf),gt(Ua,x,Pi),Ir.add(o),o.syncRect=ol);let Cl=o.hooks=e.hooks||{};function ot(i,c,m){Hs?el.push([i,c,m]):i in Cl&&Cl[i].forEach(h=>{h.call(null,o,c,
m)})}(e.plugins||[]).forEach(i=>{for(let c in i.hooks)Cl[c]=(Cl[c]||[]).concat(i.hooks[c])});let Ni=(i,c,m)=>m,Ue=Je({key:null,setSeries:!1,filters:{pub:ou,sub:ou},scales:[C,y[1]?y[1].scale:null],match:[
lu,lu,Ni],values:[null,null]},j.sync);Ue.match.length==2&&Ue.match.push(Ni),j.sync=Ue;let Oi=Ue.key,Gs=ec(Oi);function ll(i,c,m,h,b,w,v){Ue.filters.pub(i,c,m,h,b,w,v)&&Gs.pub(i,c,m,h,b,w,v)}Gs.sub(o);
function $f(i,c,m,h,b,w,v){Ue.filters.sub(i,c,m,h,b,w,v)&&Co[i](null,c,m,h,b,w,v)}o.pub=$f;function gf(){Gs.unsub(o),Ir.delete(o),Hn.clear(),Lr(fs,Fo,Di),f.remove(),pe?.remove(),ot("destroy")}o.destroy=
gf;function Js(){ot("init",e,t),ci(t||e.data,!1),B[C]?js(C,B[C]):Es(),vl=Me.show&&(Me.width>0||Me.height>0),zn=Wt=!0,Ts(e.width,e.height)}return y.forEach(ai),R.forEach(Jc),n?n instanceof HTMLElement?
(n.appendChild(f),Js()):n(o,Js):Js(),o}it.assign=Je;it.fmtNum=Jr;it.rangeNum=ds;it.rangeLog=hs;it.rangeAsinh=Ur;it.orient=io;it.pxRatio=de;it.join=Ud;it.fmtDate=Kr,it.tzDate=op;it.sync=ec;{it.addGap=Hp,
it.clipGaps=_s;let e=it.paths={points:rc};e.linear=ac,e.stepped=Wp,e.bars=zp,e.spline=Vp}var dc=150,Uo=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Go=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function bl(e){let{title:t,times:n,lines:o,format:l,log:s}=e,
r=Ee(null),u=Ee(void 0),a=Ee(e),[f,$]=ee(null);a.current=e,je(()=>{let p=r.current,_=new it({...nm(()=>a.current,$),width:p.clientWidth,height:dc},[[]],p);u.current=_;let x=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:dc})),k=()=>_.redraw(!1,!0);return x.observe(p),addEventListener("theme",k),document.fonts.ready.then(k),()=>{x.disconnect(),removeEventListener("theme",k),_.destroy()}},[]),
je(()=>{let p=o.map(({values:_})=>s?_.map(x=>x===null?x:Math.max(x,Uo[0])):_);u.current?.setData([n,...p])},[n]);let g=({values:p})=>(f===null?p.findLast(_=>_!==null):p[f])??null;return d`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]&&pn(n[f])}</div>
		</header>
		<div class="legend">
			${o.map(p=>d`
				<span class="key ${p.colour}">${p.label} <b>${l(g(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function nm(e,t){let{lines:n,log:o,tick:l}=e(),s={stroke:()=>Go("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(u,a,f)=>{let $=Math.min(Uo.findLastIndex(p=>p<=(a??.01)),Uo.length-2),g=Uo.find((p,_)=>_>$&&p>=(f??1))??f;return[Uo[Math.max($,0)],g]}}:{
range:(u,a,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...s,size:26,space:70,grid:{show:!1},values:(u,a,f,$,g)=>a.map(p=>g>=86400||al(p)==="00:00"?ma(p):al(p))},{...s,size:60,space:28,grid:{stroke:()=>Go(
"line"),width:1},values:(u,a)=>a.map(f=>f===null?"":l(f)),...o&&{splits:(u,a,f,$)=>Uo.filter(g=>g>=f&&g<=$),filter:(u,a)=>a}}],series:[{},...n.map(u=>({width:1.5,stroke:()=>Go(u.colour),fill:u.filled?
()=>`${Go(u.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Go(u.colour),filter:om}}))],hooks:{setCursor:[u=>t(u.cursor.idx??null)],draw:[u=>lm(u,e().marks)]}}}function om(e,t){let n=Array.from(e.data[t]??
[]);return n.flatMap((o,l)=>o!==null&&(n[l-1]??n[l+1]??null)===null?[l]:[])}function lm(e,t){let{ctx:n,bbox:o}=e,l=it.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Go("muted"),n.lineWidth=l,n.font=`${10*
l}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*l,3*l]);let s=-1/0;for(let{at:r,kind:u}of t){let a=Math.min(Math.round(e.valToPos(r,"x",!0)),o.left+o.width);if(!(a>=
o.left))continue;n.beginPath(),n.moveTo(a,o.top),n.lineTo(a,o.top+o.height),n.stroke();let f=Math.max(a,o.left+14*l);f-s>40*l&&n.fillText(u,s=f,o.top)}n.restore()}var pc=[["hour","Hour"],["day","Day"],["week","Week"]];function ao(e){return pc.some(([t])=>t===e.range)?e.range:"hour"}function uo({range:e}){return d`<${Do} label="Time range" options=${pc} param="range" value=${e} />`}
function Jo(e,t){return te(We("history",{range:e,...t}),e==="hour"?ft*2:ht)}function vs(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,l)=>o+l)*60/(n.length*e.step):null}var sm=30;function mc(e){let{from:t,step:n,pushed:o}=e,l=Gl()-(t+(o.length-1)*n),s=o.length-+(l<30),r=Math.max(Math.min(o.findIndex(f=>f!==null)-1,s-sm),0),u=f=>(f??
[]).slice(r,s),a=f=>u(f.map(($,g)=>$===null?$:$*60/(g===f.length-1?Math.min(l,n):n)));return{times:u(o).map((f,$)=>t+(r+$)*n),pushed:a(o),done:a(e.done),failed:a(e.failed),waiting:u(e.waiting),wait_p50:u(
e.wait_p50),wait_p95:u(e.wait_p95),run_p50:u(e.run_p50),run_p95:u(e.run_p95)}}function Qo({history:e,backlog:t=!0}){let{data:n}=e,o=en(()=>n&&mc(n),[n]);if(!n||!o)return d`<div class="plots absent"><${ge} of=${e} /></div>`;
if(!n.tracked)return d`<${le}>
			<${$e} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let l={times:o.times,marks:n.marks,format:Tt,tick:Ul},s=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed}],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return d`<div class="plots">
		<${bl} ...${l} title="Jobs a minute" lines=${s} />
		${t&&d`<${bl} ...${l} title="Backlog" lines=${r} />`}
	</div>`}function Ko({history:{data:e}}){let t=en(()=>e&&mc(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:ze,tick:ze,log:!0},o=(l,s)=>[{label:"p95",colour:"faint",values:s},
{label:"p50",colour:"accent",values:l}];return d`<div class="plots">
		<${bl} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${bl} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}function xs({pending:e,delayed:t,reserved:n,failed:o,completed:l}){return{ready:e,delayed:t,reserved:n,failed:o,completed:l}}function hc({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=No(
e),l=te(We("queues",{match:e.match,order:n,limit:At,offset:o||""}),Be),s=te("history/queues?range=hour",ht),{data:r}=l,u=[["load","Fullest"],["name","A to Z"]],a=e.match?d`<${$e} title="No queue has such a name">Try a shorter part of it.<//>`:
d`<${oi} />`;return d`<${he} title="Queues">
			<${mn} label="Find a queue" value=${e.match} />
			<${Do} label="Order" param="order" value=${n} options=${u} />
		<//>
		<${le}>
			${!r&&d`<${ge} of=${l} />`}
			${r?.total===0&&a}
			${!!r?.total&&d`
				<${li} queues=${r.queues} unserved=${t.unserved} hour=${s.data} />
				<${Oo} from=${o} total=${r.total} />
			`}
		<//>`}function oi(){return d`<${$e} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Ss({queue:e,unserved:t}){return e.paused?d`<${rt} tone="warn">Paused<//>`:t.includes(e.queue)&&d`<${rt} tone="bad">No worker<//>`}function li({queues:e,unserved:t,hour:n,brief:o}){let l=new Map(
n?.rows.map(a=>[a.queue,a])),s=(a,f,$)=>({title:a,style:`number w6 ${$}`,cell:g=>d`<${Po} n=${xs(g)[f]} href=${F("jobs",{queue:g.queue,state:f})}
			label="${a.toLowerCase()} in ${g.queue}" tone=${f==="failed"?"bad":void 0} />`}),r=a=>{let f=l.get(a.queue);return f&&n?.seconds?Tt(f.done*60/n.seconds):Le},u=[{title:"Queue",cell:a=>d`<div class="with-badge">
				<a class="row" href=${F("queue",{name:a.queue})}>${a.queue}</a>
				<${Ss} queue=${a} unserved=${t} />
			</div>`},s("Ready","ready",""),!o&&s("Delayed","delayed","medium"),!o&&s("Running","reserved","medium"),s("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:a=>a.oldest_pending_at?
tn(a.oldest_pending_at):d`<span class="faint">${Le}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:a=>ze(l.get(a.queue)?.run_p95??
null)},!o&&Lt()&&{title:"Actions",style:"buttons w7 medium",cell:a=>d`<${ul} kind="queues" name=${a.queue} paused=${a.paused} style="small" />`}];return d`<${pt} label="Queues" columns=${u} rows=${e}
		id=${a=>a.queue} />`}function $c({params:e,overview:t}){let{name:n=""}=e,o=te(Ge("queues",n),Be),l=ao(e),s=Jo(l,{queue:n}),r=Rn({queue:n}),{data:u}=o,a=u&&d`<${Ss} queue=${u} unserved=${t.unserved} />`,
f=d`<${he} title=${n} above=${["Queues",F("queues")]} badge=${a}>
		${u&&d`
			<${ul} kind="queues" name=${n} paused=${u.paused} />
			<${uo} range=${l} />
		`}
	<//>`;if(!u)return d`${f}<${ge} of=${o} />`;let $=g=>({value:V(xs(u)[g]),href:F("jobs",{queue:n,state:g})});return d`${f}
		<div class="figures">
			<${Ve} label="Ready" ...${$("ready")} note="wait for a process" />
			<${Ve} label="Oldest wait" value=${u.oldest_pending_at?tn(u.oldest_pending_at):Le}
				note="of those" />
			<${Ve} label="Delayed" ...${$("delayed")} note="are not due yet" />
			<${Ve} label="Running" ...${$("reserved")} note="now" />
			<${Ve} label="Failed" ...${$("failed")} note="wait for you"
				tone=${u.failed?"bad":void 0} />
			<${Ve} label="Completed" ...${$("completed")} note="are kept" />
		</div>
		<${Qo} history=${s} />
		<${Ko} history=${s} />
		<${Ln} polled=${r} filter=${{queue:n}} />`}var ks=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function gc(e,t){let n=We("jobs",e),[o,l]=ee(ks(n)),s=Ee(o),r=Ee(new AbortController),u=$=>l(s.current=$);async function a($,g){
r.current.abort();let{signal:p}=r.current=new AbortController;for(let _=$;_.searching;){try{let x=Math.min(g-_.jobs.length,4*At),k=await Dn(We("jobs",{...e,limit:x,cursor:_.cursor??""}),p),A=new Set(_.
jobs.map(y=>y.id)),P=[..._.jobs,...k.jobs.filter(y=>!A.has(y.id))];_={of:n,jobs:P,scanned:_.scanned+k.scanned,total:k.total,cursor:k.next_cursor,requests:_.requests+1,searching:k.next_cursor!==null&&P.
length<g}}catch(x){_={...s.current,searching:!1,problem:ct(x)}}if(p.aborted)return;u(_)}}je(()=>{u(ks(n));let $=pr(async(g,p)=>{let{jobs:_,requests:x,searching:k,cursor:A,problem:P}=s.current,y=x<=1&&
!k&&(A===null||_.length>=At||!!P);(p||y&&!Ql(t.current))&&await a(ks(n),Math.max(_.length,At))},Be*1.5);return()=>{$(),r.current.abort()}},[n]);let f=o.of===n?o:ks(n);return mr(f.searching&&f.requests===
0),{...f,more(){u({...f,searching:!0,problem:void 0}),a(s.current,f.jobs.length+At)},stop(){r.current.abort(),u({...s.current,searching:!1})}}}var bc={q:"Anywhere",id:"Id",name:"Name",tag:"Tag",text:"Payload",error:"Error"},_c={...bc,q:"Search",queue:"Queue",reason:"Reason",unnamed:"Name"};function wc({params:e,overview:t}){let n=Object.fromEntries(
Object.entries(e).filter(([D,C])=>C&&(D==="state"||Object.hasOwn(_c,D)))),{queue:o,state:l,reason:s,name:r,unnamed:u}=n,a=Object.keys(n).filter(D=>D!=="queue"&&D!=="state"),{data:f}=te(o?Ge("queues",o):
"",Be),$=o?f?.queue===o&&xs(f):t.jobs,g=l==="failed"&&a.every(D=>D==="name"||D==="unnamed"),p=Rn(g||s?{queue:o,name:r,unnamed:u}:void 0),_=Ee(null),x=gc(n,_),k=p.data?.reasons.find(({key:D})=>D===s)?.
reason??x.jobs[0]?.reason??"",A={...n,reason:On(k)||"as chosen",unnamed:"none"},P=Object.entries(_c).filter(([D])=>n[D]).map(([D,C])=>({key:D,label:C,value:A[D]})),y=[["State",eo[l]],["Queue",!o&&"all"],
...P.map(({label:D,value:C})=>[D,C])],R=o&&f&&d`<${Ss} queue=${f} unserved=${t.unserved} />`,M=a.length===0&&$;return d`<${he} title="Jobs" above=${o&&[o,F("queue",{name:o})]} badge=${R}>
			<${Ha} filter=${n} described=${y} />
		<//>
		<${rm} queue=${o} />
		${P.length>0&&d`<div class="chips">
			${P.map(({key:D,label:C,value:K})=>d`<a class="chip" href=${st({[D]:""})} title=${K}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${C}</span>
				<bdi>${K}</bdi>
				<${Ct} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${st({state:"",reason:""})} aria-current=${!l}>
				All <span>${M&&V(Object.values(M).reduce((D,C)=>D+C))}</span>
			</a>
			${Object.entries(eo).map(([D,C])=>d`
				<a aria-current=${D===l} href=${st({state:D,reason:D==="failed"?s:""})}>
					${C} <span>${M&&V(M[D])}</span>
				</a>
			`)}
		</nav>
		${g&&(p.data?.reasons.length??0)>1&&d`
			<${Ln} polled=${p} filter=${n} most=${4} />
		`}
		<div ref=${_}><${am} results=${x} state=${l} narrowed=${a.length>0} /></div>`}function rm({queue:e=""}){let[t,n]=ee(e),[o,l]=ee(!1);kt(()=>n(e),[e]);let s=te(o?We("queues",{match:t.trim(),order:"loa\
d",limit:20}):"",ht);function r(u){u.preventDefault();let{field:a,words:f}=u.target;Vl(st({queue:t.trim(),...f.value.trim()&&{[a.value]:f.value.trim()}})),f.value=""}return d`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Search by id, name, tag, payload or error" />
		<select name="field" aria-label="Where to search">
			${Object.entries(bc).map(([u,a])=>d`<option value=${u}>${a}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${u=>n(u.currentTarget.value)}
			onFocus=${()=>l(!0)} onBlur=${()=>l(!1)} />
		<datalist id="queues">${s.data?.queues.map(u=>d`<option value=${u.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var im=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function am({results:e,state:t="",narrowed:n}){let{jobs:o,searching:l,
cursor:s,scanned:r,total:u,requests:a,problem:f}=e,$=[{title:"Job",cell:_=>d`<${um} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>d`<a class="quiet" href=${st({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Ro(_)?`${_.attempts}/${Ro(_)}`:_.attempts},{title:im.get(t)??"When",style:"number w7 muted",cell:_=>d`<${dt} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},Lt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>d`<${ls} job=${_} inRow />`}],g=a>0&&s!==null,p=n?`${ie(o.length,"job")} found in ${V(r)} of ${V(Math.
max(u,r))}`:`${V(o.length)} of ${V(u)}`;return d`<${le}>
		${f&&(ct(f).status===404?d`<${$e} title="No queue has this name">
				Look in <a href=${st({queue:""})}>all queues</a>, or see <a href=${F("queues")}>their names</a>.
			<//>`:d`<${Ae} tone="bad">${we(f.message)}<//>`)}
		${n&&g&&d`<div class="searching" role="status">
			<span>${l?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(r/(u||1),1)}></progress>
			<button class="small" onClick=${l?e.stop:e.more}>
				${l?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&d`
			<${pt} label="Jobs" columns=${$} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?p:ie(o.length,"job")}</span>
				${g&&d`
					<button aria-disabled=${l} onClick=${()=>l||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${a===0&&!f&&d`<div class="loading"></div>`}
		${o.length===0&&s===null&&d`<${fm} state=${t} narrowed=${n} />`}
	<//>`}function um({job:e,withState:t}){let n=en(()=>Na(e.payload),[e.payload]);return d`<div class="with-badge">
			<a class="row" href=${Ut(e)}>${e.name?d`<${yn} name=${e.name} />`:e.id}</a>
			${t&&d`<${rt} tone=${os[e.state]}>${eo[e.state]}<//>`}
			${e.stopping&&d`<${rt} tone="warn">Stopping<//>`}
		</div>
		${n&&d`<p class="arguments">${n}</p>`}
		${e.reason&&e.state!=="completed"&&d`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${On(e.reason)}</p>
		`}`}var cm=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function fm({state:e,narrowed:t}){if(t)return d`<${$e} title="No job matches">
			${e?d`Remove a filter, or <a href=${st({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=cm.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return d`<${$e} title=${n}>${o}<//>`}var dm=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],yc=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},vc=e=>te(We("history/names",{range:e}),ft*2),xc=(e,t)=>t?Tt(e.done*60/
t):Le,Sc=({done:e,failed:t})=>t?`${Tt(Math.round(t*1e3/(e+t))/10)}%`:Le;function kc({params:e,overview:t}){let n=ao(e),o=vc(n),l=dm.find(_=>_===e.order)??"done",s=No(e),{rows:r=[],other:u=null,seconds:a=0}=o.
data??{},f=r.filter(_=>Yl(_.name||_.queue,e.match)).sort((_,x)=>(x[l]??-1)-(_[l]??-1));u&&!e.match&&f.push(u);let $=(_,x,k)=>({title:_,order:x,style:`number w7 ${k}`,cell:A=>ze(A[x])}),g=[{title:"Name",
cell:_=>_===u?d`<span class="muted">All others</span>`:d`<a class="row"
						href=${F("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?d`<${yn} name=${_.name} />`:d`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>V(_.done)},{title:"A minute",style:"number w6 large",cell:_=>xc(_,a)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===u?V(_.
failed):d`<${Po} n=${_.failed} tone="bad" label="failed"
					href=${F("jobs",{state:"failed",...yc(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Sc},$("Wait p50","wait_p50","large"),$("Wait p95","wait_p95","medium"),$("Run p50","run_p50","me\
dium"),$("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return d`<${he} title="Names">
			<${mn} label="Find a name" value=${e.match} />
			<${uo} range=${n} />
		<//>
		${!t.names&&d`<${Ae} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${le}>
			${!o.data&&d`<${ge} of=${o} />`}
			${o.data&&f.length===0&&d`<${$e} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&d`
				<${pt} label="Names" columns=${g} order=${l} rows=${f.slice(s,s+At)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Oo} from=${s} total=${f.length} />
			`}
		<//>`}function Mc({params:e}){let{name:t="",queue:n=""}=e,o=yc(e),l=ao(e),s=Jo(l,o),r=Rn(o),{data:u}=vc(l),a=u?.rows.find($=>$.name===t&&(t||$.queue===n)),f=["Names",F("names",{range:e.range})];return d`<${he} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${F("jobs",o)}>Show its jobs</a>
			<${uo} range=${l} />
		<//>
		<div class="figures">
			<${Ve} label="Done" value=${a?V(a.done):Le}
				note="${a&&u?xc(a,u.seconds):0} a minute"
				href=${F("jobs",{state:"completed",...o})} />
			<${Ve} label="Failed" value=${a?V(a.failed):Le}
				note=${a?.failed?`${Sc(a)} of those that ended`:`in the last ${l}`}
				tone=${a?.failed?"bad":void 0} href=${F("jobs",{state:"failed",...o})} />
			<${Ve} label="Wait p50" value=${ze(a?.wait_p50??null)} note="half start sooner" />
			<${Ve} label="Wait p95" value=${ze(a?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ve} label="Run p50" value=${ze(a?.run_p50??null)} note="half are quicker" />
			<${Ve} label="Run p95" value=${ze(a?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Qo} history=${s} backlog=${!1} />
		<${Ko} history=${s} />
		<${Ln} polled=${r} filter=${o} />`}var pm=4;function Ec({overview:e}){let t=te("doctor",ht),n=te("notices",ht),[o,l]=ee(!1),s=mm(e,n.data?.open??[],t.data?.findings??[]),r=s.filter(({tone:x})=>x!=="calm"),u=Math.min(Math.max(r.length,2),
pm),a=r[0]?.tone??"good",f=r.length?`${ie(r.length,"thing needs","things need")} attention`:"All is well",$=ie(e.nodes.total,"node"),g=ie(e.queues.total,"queue"),p=ie(e.processes.total,"worker process",
"worker processes"),_=(o?s:s.slice(0,u)).map(({tone:x,text:k,advice:A,href:P})=>d`<li class=${x}>
		<p>${P?d`<a href=${P}>${k}</a>`:d`<b>${k}</b>`} <span class="muted">${A}</span></p>
	</li>`);return d`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${Ct} name=${a} />${f}</h2>
			<div class="aside">${$} · ${g} · ${p}</div>
		</header>
		${s.length>0&&d`<ul>${_}</ul>`}
		${s.length>u&&d`<footer>
			<button class="link" onClick=${()=>l(!o)}>
				${o?"Show fewer":`Show ${s.length-u} more`}
			</button>
		</footer>`}
	</section>`}function mm(e,t,n){let o=[...hm(e),...$m(e,t),...gm(e.notes,n)],l=["bad","warn","calm"];return o.sort((s,r)=>l.indexOf(s.tone)-l.indexOf(r.tone))}function*hm({nodes:e,ready:t,reason:n,names:o}){
let l=F("cluster");e.leader?t||(yield{tone:"bad",href:l,text:"This node is not ready.",advice:we(n)}):yield{tone:"bad",href:l,text:"The cluster has no leader.",advice:"Nothing can change until most of\
 its voters are up."};let s=e.leader?"The others go on without it. Start it again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:l,text:`Node ${r} is down.`,advice:s};for(let r of o?
e.silent:[])yield{tone:"warn",href:l,text:`Node ${r} does not answer.`,advice:"It may hang, or be overloaded."}}function*$m({unserved:e,schedules:t,queues:n,jobs:o},l){for(let s of e)yield{tone:"warn",
href:F("queue",{name:s}),text:`No worker takes the jobs of ${s}.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let s of t.failing)yield{tone:"warn",href:F("schedule",{name:s}),
text:`The schedule ${s} is failing.`,advice:"Its runs show why."};for(let{kind:s,subject:r,text:u}of l){let a={tone:"warn",text:we(u)};if(s==="wait"&&!e.includes(r))yield{...a,href:F(r?"queue":"queues",
{name:r}),advice:"Give its worker more processes, or look for slow jobs."};else if(s==="failures")yield{...a,href:F("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, then retry them.":
"None of them is left."};else if(s==="schedule_missed"){let f=F(r?"schedule":"schedules",{name:r});yield{...a,href:f,advice:"Run it now, if it is still needed."}}}if(o.failed>0){let s=`${ie(o.failed,"\
job has","jobs have")} failed.`;yield{tone:"warn",href:F("jobs",{state:"failed"}),text:s,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[s]=n.paused;yield{tone:"calm",href:F(
"queue",{name:s}),text:`The queue ${s} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let s=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{
tone:"calm",href:F("queues"),text:`${ie(n.paused_total,"queue")} are paused:`,advice:s}}}var Tc=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*gm(e,t){for(let{check:n,
level:o,text:l,advice:s}of t)if(!(o==="ok"||/^queues?\b/.test(n))&&!(Tc.test(l)||s==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:we(l),advice:we(s)};else{let r=`${n[0].
toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${l}. ${we(s)}`}}for(let n of e.filter(o=>!Tc.test(o))){let[,o=n,l=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(s=>s.
text.startsWith(o)&&s.text!==n)||(yield{tone:"warn",text:we(o),advice:we(l)})}}function Cc({params:e,overview:t}){let n=ao(e),o=Jo(n),l=te(n==="hour"?"":"history?range=hour",Be*5),s=o.data?.step===10?o.data:l.data,r=te("queues?order=load&limit=6",Be*2),u=Rn({}),{jobs:a,oldest:f,
processes:$}=t;return d`<${he} title="Overview"><${uo} range=${n} /><//>
		<${Ec} overview=${t} />
		<div class="figures">
			<${Ve} label="In" value=${Tt(vs(s,"pushed"))}
				note="jobs a minute" href=${F("names")} />
			<${Ve} label="Done" value=${Tt(vs(s,"done"))}
				note="jobs a minute" href=${F("jobs",{state:"completed"})} />
			<${Ve} label="Ready" value=${V(a.ready)}
				note="and ${V(a.delayed)} delayed" href=${F("jobs",{state:"ready"})} />
			<${Ve} label="Oldest wait" value=${f?tn(f.since):Le}
				note=${f?`in ${f.queue}`:a.ready?"paused queues do not count":"no job waits"}
				href=${f?F("queue",{name:f.queue}):F("queues")} />
			<${Ve} label="Running" value=${V(a.reserved)}
				note="on ${ie($.total,"process","processes")}" href=${F("workers")} />
			<${Ve} label="Failed" value=${V(a.failed)} tone=${a.failed?"bad":void 0}
				note="${Tt(vs(s,"failed"))} more a minute" href=${F("jobs",{state:"failed"})} />
		</div>
		<${Qo} history=${o} />
		<div class="halves">
			<${Ln} polled=${u} />
			<${le} title="Fullest queues" aside=${d`<a href=${F("queues")}>All queues</a>`}>
				${!r.data&&d`<${ge} of=${r} />`}
				${r.data?.total===0&&d`<${oi} />`}
				${!!r.data?.total&&d`
					<${li} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${Ko} history=${o} />`}var Ac=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Pc({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n}`}var si=e=>!!(e.failing_since||e.refused||e.uncomputable);function Dc({
schedule:e}){return e.paused?d`<${rt} tone="warn">Paused<//>`:si(e)&&d`<${rt} tone="bad">Failing<//>`}function Nc({schedule:{name:e,queue:t,paused:n},style:o}){return d`<${wn} verb="Run now" of=${e} act=${async()=>{
let{id:s}=await Mt("POST",Ge("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:Ut({queue:t,id:s})}}} style=${o??"primary"} />
		<${ul} kind="schedules" name=${e} paused=${n} style=${o} />`}function Oc({upcoming:e,name:t}){let n=e?.schedules.find(s=>s.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${ie(n.count,
"run")} in the next 24 hours`,l=[...n.quarters].map((s,r)=>s==="1"?`M${r} 0h1v1h-1z`:"").join("");return d`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${l} />
	</svg>`}function Rc({upcoming:e}){let t=e?[32,64].map(n=>al(e.from+n*e.step)):[];return d`<span class="hours">${["Now",...t,"+24 h"].map(n=>d`<span>${n}</span>`)}</span>`}function Lc({params:e}){let t=te(
"schedules",ft),n=te("schedules/upcoming",ht*4),o=No(e),l=(t.data?.schedules??[]).filter(a=>Yl(a.name,e.match)).sort((a,f)=>Number(si(f))-Number(si(a))),r=[{title:"Schedule",cell:a=>d`<div class="with-badge">
					<a class="row" href=${F("schedule",{name:a.name})}>${a.name}</a>
					<${Dc} schedule=${a} />
				</div>
				<p class="arguments">${Pc(a)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:a})=>{let[f,$]=Ac.get(a?.outcome??"")??[Le,"faint"];return d`<span class=${$}>${f}</span>
			${a&&d`<p class="muted"><${dt} at=${a.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:a=>d`<${dt} at=${a.next_at} />`},{title:d`<${Rc} upcoming=${n.data} />`,style:"quarter medium",cell:a=>d`<${Oc} upcoming=${n.
data} name=${a.name} />`},Lt()&&{title:"Actions",style:"buttons w11 medium",cell:a=>d`<${Nc} schedule=${a} style="small" />`}],u=e.match?"No schedule has such a name":"No schedules yet";return d`<${he} title="Schedules"><${mn} label="Find a schedule" value=${e.
match} /><//>
		<${le}>
			${!t.data&&d`<${ge} of=${t} />`}
			${t.data&&l.length===0&&d`<${$e} title=${u}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${l.length>0&&d`
				<${pt} label="Schedules" columns=${r} rows=${l.slice(o,o+At)}
					id=${a=>a.name} />
				<${Oo} from=${o} total=${l.length} />
			`}
		<//>`}function qc({params:{name:e=""}}){let t=te("schedules",ft),n=te(Ge("schedules",e,"history"),Be*2),o=te(`${Ge("schedules",e,"next")}?limit=5`,ft),l=te("schedules/upcoming",ht*4),s=Zl(),r=t.data?.
schedules.find(p=>p.name===e),u=r&&d`<${Dc} schedule=${r} />`,a=d`<${he} title=${e} above=${["Schedules",F("schedules")]} badge=${u}>
		${r&&d`<${Nc} schedule=${r} />`}
	<//>`;if(!r)return d`${a}<${ge} of=${t.data?n:t} />`;let f=n.data?.runs,$=[["Rule",d`<code>${Pc(r)}</code>`],["Queue",d`<a href=${F("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",V(r.fired)],["Fa\
iled",r.failed>0&&V(r.failed)],["Failing since",r.failing_since&&pn(Et(r.failing_since))],["Skipped",r.skipped>0&&`${V(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${V(r.missed)}\
, the last ${Jl(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(p=>[pn(Et(p)),d`<${dt} at=${p} />`])??[];return d`${a}
		${(r.refused||r.uncomputable)&&d`<${Ae} tone="bad">${we(r.refused||r.uncomputable)}<//>`}
		<div class="job">
			<${le} title="Runs">
				${!f&&d`<${ge} of=${n} />`}
				${f?.length===0&&d`<${$e} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&d`<ol class="timeline">
					${f.map((p,_)=>d`
						<${_m} key=${p.job} run=${p} queue=${r.queue} nameOf=${s} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${le} title="Details"><${vn} rows=${$} /><//>
				<${le} title="The next 24 hours">
					<div class="inside">
						<${Oc} upcoming=${l.data} name=${e} />
						<${Rc} upcoming=${l.data} />
					</div>
					<${vn} rows=${g} />
					${o.data?.next.length===0&&d`<${$e} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function _m({run:e,queue:t,open:n,nameOf:o}){let[l,s]=Ac.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,u=[e.ended_at&&`after ${ze(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return d`<li class="event-${s}">
		<header>
			<h3>
				<a class="row" href=${Ut({queue:t,id:e.job})}>${l}</a>${" "}
				<span class="muted">${u.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&d`<span class="muted">${pn(Et(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&d`<${ss} text=${e.reason||e.cut_off} open=${n} />`}
		<${kr} text=${e.output} open=${n} />
	</li>`}function Fc({address:{view:e,params:t},onDone:n}){let[o,l]=ee({busy:!1,refusal:""});async function s(u){l({busy:!0,refusal:""});try{await ca(u),await n(),e==="sign-in"&&Xn(F(""))}catch(a){l({busy:!1,refusal:we(
ct(a).message)})}}je(()=>{e!=="sign-in"||!t.code||(Xn(F("sign-in")),s({code:t.code}))},[t.code]);function r(u){u.preventDefault();let a=new FormData(u.target).get("token");o.busy||s({token:String(a).trim()})}
return d`<main class="alone" aria-busy=${o.busy}>
		<img src=${_r} alt="" width="36" height="36" />
		<${he} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&d`<${Ae} tone="bad">${o.refusal}<//>`}</div>
		${Ce.tokens&&d`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ce.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ce.tokens&&d`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${zl()&&!o.busy&&d`<p><a href=${F("")}>Go on as ${Ce.name}</a></p>`}
	</main>`}function Hc(){let e=te("nodes",Be),t=e.data?.nodes;return d`<${he} title="Workers" />
		${!t&&d`<${ge} of=${e} />`}
		${t?.map(n=>d`
			${t.length>1&&d`<h2 class="part">${cl(n)}</h2>`}
			<${bm} key=${n.id} node=${n} />
		`)}`}function bm({node:e}){let{report:t}=e;if(!t)return d`<${Ae} tone=${e.up?"warn":"bad"}>
			${e.up?we(e.error):`Node ${cl(e)} is down.`}
		<//>`;let n=t.workers.filter(l=>l.processes>0),o=t.workers.filter(l=>l.processes===0).flatMap(l=>l.list);return d`
		${n.length===0&&d`<${le}>
			<${$e} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(l=>d`<${ym} key=${l.name} worker=${l} />`)}
		</div>
		<${vm} report=${t} />
		${o.length>0&&d`<${le} title="Runs of schedules, and processes from outside">
			<${jc} label="Other processes" list=${o} />
		<//>`}
	`}var wm=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function jc({label:e,list:t}){return d`<${pt} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:l})=>l||Le},{title:"Job",cell:({job:l,state:s})=>l?d`<div class="with-badge">
					<a class="row" href=${Ut(l)}>
						${l.name?d`<${yn} name=${l.name} />`:`${l.id} of ${l.queue}`}
					</a>
					${l.attempt>1&&d`<${rt} tone="warn">Attempt ${l.attempt}<//>`}
				</div>`:d`<span class="muted">${wm.get(s)??s}</span>`},{title:"For",style:"number w6",cell:({job:l})=>l&&tn(l.since)}]} rows=${t} id=${l=>`${l.pid} ${t.indexOf(l)}`} />`}function ym({worker:e}){let t=d`${e.
name} ${e.stalled&&d`<${rt} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length);return d`<${le} title=${t} aside="${e.running} of ${n} busy">
		<div class="tags inside">
			${e.queues.slice(0,12).map(o=>d`<a class="tag" href=${F("queue",{name:o})}>${o}</a>`)}
			${e.queues.length>12&&d`
				<span class="muted">and ${ie(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${jc} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&d`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${dt} at=${e.last_error_at} />: ${On(e.last_error)}</p>
			</footer>
		`}
	<//>`}function vm({report:{web:e,pools:t}}){let n={name:`Pages, in ${e.mode} mode`,processes:e.processes,running:e.busy,queued:e.waiting,done:e.requests,failed:e.crashes},o=[...e.mode?[n]:[],...t.map(
s=>({...s,name:`Pool ${s.name}`}))],l=[{title:"Pages and pools",cell:s=>s.name},{title:"Busy",style:"number w6",cell:s=>`${s.running} of ${s.processes}`},{title:"Waiting",style:"number w6",cell:s=>V(s.
queued)},{title:"Served",style:"number w8 small",cell:s=>V(s.done)},{title:"Failed",style:"number w6 small",cell:s=>V(s.failed)}];return o.length>0&&d`<${le}>
		<${pt} label="Pages and pools" columns=${l} rows=${o}
			id=${s=>s.name} />
	<//>`}var xm=new Map([["",[Cc,""]],["queues",[hc,"queues"]],["queue",[$c,"queues","name"]],["jobs",[wc,"jobs"]],["job",[qa,"jobs","queue","id"]],["names",[kc,"names"]],["name",[Mc,"names","name","queue"]],[
"batches",[Ea,"batches"]],["schedules",[Lc,"schedules"]],["schedule",[qc,"schedules","name"]],["workers",[Hc,"workers"]],["channels",[Ca,"channels"]],["cluster",[Aa,"cluster"]]]);function Sm(){let e=da(),
[t,n]=ee({}),o=Ee(!1);async function l(){if(!o.current){o.current=!0;try{n({data:await cr()})}catch(s){let r=ct(s);n(u=>({data:[401,403].includes(r.status)?void 0:u.data,problem:r})),setTimeout(l,ft)}
o.current=!1}}return je(()=>{l(),Zn.addEventListener("refused",l),addEventListener("storage",l)},[]),t.data?!zl()||e.view==="sign-in"?d`<${Fc} address=${e} onDone=${l} />`:d`<${km} address=${e} onSignOut=${l} />`:
d`<main class="alone" aria-busy=${!t.problem}><${ge} of=${t} /></main>`}function km({address:{view:e,params:t},onSignOut:n}){let o=te("overview",Be),{data:l,problem:s}=o;je(()=>l&&pa(l.at),[l]),$a(),Am();
let[r,u,...a]=xm.get(e)??[Pm,"none"],f=JSON.stringify([e,a.map(_=>t[_])]),$=Tm(f),g=l&&!s&&!l.nodes.leader&&e!==""&&e!=="cluster",p=l?d`<${Mm} key=${f}><${r} params=${t} overview=${l} /><//>`:d`<${ge} of=${o} />`;
return d`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${xa} entry=${u} overview=${l} away=${!!s} onSignOut=${n} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${l&&s&&d`<${Ae} tone="bad">
					<b>${we(s.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${g&&d`<${Ae} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${p}
		</main>
		<${ya} />`}function Mm({children:e}){let[t]=ia(n=>reportError(n));return t?d`<${Ae} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Tm(e){let t=Ee(null),n=Ee(!0);return je(()=>{!n.current&&!t.current?.contains(document.activeElement)&&t.current?.focus({preventScroll:!0});let o=n.current?void 0:Em(history.state?.top??
0);return n.current=!1,o},[e]),t}function Em(e){let t=()=>{scrollTo(0,e),scrollY>=e-1&&n.disconnect()},n=new ResizeObserver(t),o=()=>n.disconnect();return n.observe(document.body),t(),setTimeout(o,Be),
o}function Cm({target:e}){e instanceof Element&&e.closest("a")&&history.replaceState({top:scrollY},"")}function Am(){kt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.
key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),
Vl(F("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("keydown",t)},[])}function Pm(){return d`<${he} title="Not found" />
		<${le}><${$e} title="No view has this address">Begin at <a href=${F("")}>the overview</a>.<//><//>`}addEventListener("click",Cm);document.body.replaceChildren();Yi(d`<${Sm} />`,document.body);
