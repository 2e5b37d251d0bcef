var Or,He,pc,Jp,oo,uc,hc,$c,Gl,yr,qs,gc,Yl,Ql,Kl,Gp,xr={},Sr=[],Qp=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Mr=Array.isArray;function Ln(e,t){for(var n in t)e[n]=t[n];return e}
function Zl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Xl(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
Or.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return vr(e,a,o,s,null)}function vr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++pc,__i:-1,__u:0};return s==null&&He.vnode!=null&&He.vnode(r),r}function Cr(e){return e.children}function kr(e,t){this.props=e,this.context=t}function xo(e,t){if(t==null)return e.__?xo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?xo(e):null}function Kp(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=Ln({},t);r.__v=t.__v+1,He.vnode&&He.vnode(r),ea(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??xo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,vc(o,r,s),t.__e=t.__=null,r.__e!=n&&bc(r)}}function bc(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),bc(e)}function fc(e){(!e.__d&&(e.__d=!0)&&oo.push(e)&&!Tr.__r++||uc!=He.debounceRendering)&&((uc=He.debounceRendering)||hc)(Tr)}function Tr(){
try{for(var e,t=1;oo.length;)oo.length>t&&oo.sort($c),e=oo.shift(),t=oo.length,Kp(e)}finally{oo.length=Tr.__r=0}}function _c(e,t,n,o,s,r,a,i,c,f,p){var h,m,b,y,v,x,E=o&&o.__k||Sr,k=t.length;for(c=Yp(n,
t,E,c,k),h=0;h<k;h++)(b=n.__k[h])!=null&&(m=b.__i!=-1&&E[b.__i]||xr,b.__i=h,x=ea(e,b,m,s,r,a,i,c,f,p),y=b.__e,b.ref&&m.ref!=b.ref&&(m.ref&&ta(m.ref,null,b),p.push(b.ref,b.__c||y,b)),v==null&&y!=null&&
(v=y),4&b.__u?(c=wc(b,c,e),m.__e&&(m.__e=null)):typeof b.type=="function"&&x!==void 0?c=x:y&&(c=y.nextSibling),b.__u&=-7);return n.__e=v,c}function Yp(e,t,n,o,s){var r,a,i,c,f,p=n.length,h=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=vr(null,a,null,null,
null):Mr(a)?a=e.__k[r]=vr(Cr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=vr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+m,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
Zp(a,n,c,h))!=-1&&(h--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof a.type!="function"&&(a.__u|=4)):f!=c&&(f==c-1?m--:f==c+1?m++:(f>c?m--:m++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=xo(i)),xc(i,i));return o}function wc(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
wc(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=xo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Zp(e,t,n,o){var s,r,a,i=e.key,c=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&c==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&c==f.type)return a}return-1}function dc(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Qp.test(t)?n:n+"px"}function wr(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||dc(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||dc(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(gc,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[qs]=o[qs]:(n[qs]=Yl,e.addEventListener(t,r?Kl:
Ql,r)):e.removeEventListener(t,r?Kl:Ql,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function mc(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[yr]==null)t[yr]=Yl++;else if(t[yr]<n[qs])return;return n(He.event?He.event(t):t)}}}function ea(e,t,n,o,s,r,a,i,c,f){
var p,h,m,b,y,v,x,E,k,R,T,z,A,se,Z,ue,K=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=He.__b)&&p(t);e:if(typeof K=="function"){h=a.length;try{if(k=t.props,
R=K.prototype&&K.prototype.render,T=(p=K.contextType)&&o[p.__c],z=p?T?T.props.value:p.__:o,n.__c?E=(m=t.__c=n.__c).__=m.__E:(R?t.__c=m=new K(k,z):(t.__c=m=new kr(k,z),m.constructor=K,m.render=eh),T&&T.
sub(m),m.state||(m.state={}),m.__n=o,b=m.__d=!0,m.__h=[],m._sb=[]),R&&m.__s==null&&(m.__s=m.state),R&&K.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=Ln({},m.__s)),Ln(m.__s,K.getDerivedStateFromProps(
k,m.__s))),y=m.props,v=m.state,m.__v=t,b)R&&K.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),R&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(R&&
K.getDerivedStateFromProps==null&&k!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(k,z),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(k,m.__s,z)===!1){
t.__v!=n.__v&&(m.props=k,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(N){N&&(N.__=t)}),Sr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&a.push(m),i=xo(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(k,m.__s,z),R&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,v,x)})}if(m.context=z,m.props=k,m.__P=e,m.__e=!1,A=He.__r,se=0,R)m.state=m.__s,m.__d=
!1,A&&A(t),p=m.render(m.props,m.state,m.context),Sr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,A&&A(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++se<25);m.state=m.__s,m.
getChildContext!=null&&(o=Ln(Ln({},o),m.getChildContext())),R&&!b&&m.getSnapshotBeforeUpdate!=null&&(x=m.getSnapshotBeforeUpdate(y,v)),Z=p!=null&&p.type===Cr&&p.key==null?kc(p.props.children):p,i=_c(e,
Mr(Z)?Z:[Z],t,n,o,s,r,a,i,c,f),m.base=t.__e,t.__u&=-161,m.__h.length&&a.push(m),E&&(m.__E=m.__=null)}catch(N){if(a.length=h,t.__v=null,c||r!=null){if(N.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(ue=r.length;ue--;)Zl(r[ue])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),N.then||yc(t),He.__e(N,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Xp(n.__e,t,n,o,s,r,a,c,f);return(p=He.diffed)&&p(t),128&t.__u?void 0:i}function yc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(yc))}function vc(e,t,n){for(var o=0;o<
n.length;o++)ta(n[o],n[++o],n[++o]);He.__c&&He.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){He.__e(r,s.__v)}})}function kc(e){return typeof e!="object"||e==
null||e.__b>0?e:Mr(e)?e.map(kc):e.constructor!==void 0?null:Ln({},e)}function Xp(e,t,n,o,s,r,a,i,c){var f,p,h,m,b,y,v,x=n.props||xr,E=t.props,k=t.type;if(k=="svg"?s="http://www.w3.org/2000/svg":k=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!k&&(k?b.localName==k:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(k==null)return document.createTextNode(E);e=document.createElementNS(s,k,E.is&&E),i&&(He.__m&&He.__m(t,r),i=!1),r=null}if(k==null)x===E||i&&e.data==E||(e.data=E);else{if(r=k=="textarea"&&
E.defaultValue!=null?null:r&&Or.call(e.childNodes),!i&&r!=null)for(x={},f=0;f<e.attributes.length;f++)x[(b=e.attributes[f]).name]=b.value;for(f in x)b=x[f],f=="dangerouslySetInnerHTML"?h=b:f=="childre\
n"||f in E||f=="value"&&"defaultValue"in E||f=="checked"&&"defaultChecked"in E||wr(e,f,null,b,s);for(f in E)b=E[f],f=="children"?m=b:f=="dangerouslySetInnerHTML"?p=b:f=="value"?y=b:f=="checked"?v=b:i&&
typeof b!="function"||x[f]===b||wr(e,f,b,x[f],s);if(p)i||h&&(p.__html==h.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if(h&&(e.innerHTML=""),_c(t.type=="template"?e.content:e,Mr(
m)?m:[m],t,n,o,k=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&xo(n,0),i,c),r!=null)for(f=r.length;f--;)Zl(r[f]);i&&k!="textarea"||(f="value",k=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||k=="progress"&&!y||k=="option"&&y!=x[f])&&wr(e,f,y,x[f],s),f="checked",v!=null&&v!=e[f]&&wr(e,f,v,x[f],s))}return e}function ta(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){He.__e(s,n)}}function xc(e,t,n){var o,s;if(He.unmount&&He.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||ta(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){He.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&xc(o[s],t,n||typeof e.type!="function");n||
Zl(e.__e),e.__c=e.__=e.__e=void 0}function eh(e,t,n){return this.constructor(e,n)}function Sc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),He.__&&He.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],ea(t,e=(!o&&n||t).__k=Xl(Cr,null,[e]),s||xr,xr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?Or.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),vc(r,e,a),e.props.
children=null}Or=Sr.slice,He={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},pc=0,Jp=function(e){return e!=null&&e.constructor===void 0},kr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Ln({},this.state),typeof e=="function"&&(e=e(Ln({},n),this.props)),e&&Ln(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),fc(this))},kr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),fc(this))},kr.prototype.render=Cr,oo=[],hc=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,$c=function(e,t){return e.__v.
__b-t.__v.__b},Tr.__r=0,Gl=Math.random().toString(8),yr="__d"+Gl,qs="__a"+Gl,gc=/(PointerCapture)$|Capture$/i,Yl=0,Ql=mc(!1),Kl=mc(!0),Gp=0;var So,Xe,na,Tc,Er=0,Ac=[],ut=He,Oc=ut.__b,Mc=ut.__r,Cc=ut.diffed,Pc=ut.__c,Ec=ut.unmount,Nc=ut.__;function Ds(e,t){ut.__h&&ut.__h(Xe,e,Er||t),Er=0;var n=Xe.__H||(Xe.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function j(e){return Er=1,th(qc,e)}function th(e,t,n){var o=Ds(So++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):qc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,i);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Xe,!Xe.__f)){var s=function(i,c,f){if(!o.__c.__H)return!0;var p=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){p=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&(h=!0)}}),r){var m=r.call(this,i,c,f);return p?m||h:m}return!p||h};Xe.__f=!0;var r=Xe.shouldComponentUpdate,a=Xe.componentWillUpdate;Xe.componentWillUpdate=function(i,c,f){
if(this.__e){var p=r;r=void 0,s(i,c,f),r=p}a&&a.call(this,i,c,f)},Xe.shouldComponentUpdate=s}return o.__N||o.__}function Et(e,t){var n=Ds(So++,3);!ut.__s&&sa(n.__H,t)&&(n.__=e,n.u=t,Xe.__H.__h.push(n))}
function Te(e,t){var n=Ds(So++,4);!ut.__s&&sa(n.__H,t)&&(n.__=e,n.u=t,Xe.__h.push(n))}function pe(e){return Er=5,st(function(){return{current:e}},[])}function st(e,t){var n=Ds(So++,7);return sa(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Lc(e){var t=Ds(So++,10),n=j();return t.__=e,Xe.componentDidCatch||(Xe.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function nh(){for(var e;e=Ac.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Pr),t.__h.some(oa),t.__h=[]}catch(n){t.__h=[],ut.__e(n,e.__v)}}}ut.__b=function(e){Xe=null,Oc&&Oc(e)},ut.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Nc&&Nc(e,t)},ut.__r=function(e){Mc&&Mc(e),So=0;var t=(Xe=e.__c).__H;t&&(na===Xe?(t.__h=[],Xe.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Pr),t.__h.some(oa),t.__h=[],So=0)),na=Xe},ut.diffed=function(e){Cc&&Cc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Ac.push(t)!==1&&Tc===ut.requestAnimationFrame||((Tc=ut.requestAnimationFrame)||
oh)(nh)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),na=Xe=null},ut.__c=function(e,t){t.some(function(n){try{n.__h.some(Pr),n.__h=n.__h.filter(function(o){return!o.__||oa(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],ut.__e(o,n.__v)}}),Pc&&Pc(e,t)},ut.unmount=function(e){Ec&&Ec(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Pr(o)}catch(s){t=s}}),n.__H=void 0,t&&
ut.__e(t,n.__v))};var Rc=typeof requestAnimationFrame=="function";function oh(e){var t,n=function(){clearTimeout(o),Rc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Rc&&(t=requestAnimationFrame(
n))}function Pr(e){var t=Xe,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Xe=t}function oa(e){var t=Xe;e.__c=e.__(),Xe=t}function sa(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function qc(e,t){return typeof t=="function"?t(e):t}var Fc=new URL("../../api/v1/",import.meta.url),ra=`pogod ${Fc.pathname}`,sh=1e4,To=new EventTarget,Je={name:"",role:"",session:!1,tokens:!1},qn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function rt(e){return e instanceof qn?e:new qn(0,String(e))}function Rr(){return Je.role==="read"||et()}function et(){return Je.role==="operate"||Je.role==="admin"}function re(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function le(...e){return e.map(encodeURIComponent).join(
"/")}function On(e,t){let n=AbortSignal.timeout(sh);return la("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function we(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await la(
e,t,o)}catch(s){if(rt(s).status!==419)throw s;return await ca(),la(e,t,o)}}function so(){To.dispatchEvent(new Event("change"))}async function la(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new qn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=aa();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?rh(o):(o.set("Content-Type","application/jso\
n"),Je.csrf_token&&o.set("X-CSRF-TOKEN",Je.csrf_token));let r;try{r=await fetch(new URL(t,Fc),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new qn(0,`The node does not answer.${c}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&To.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new qn(r.status,i,a?.count)}function rh(e){let t=`${Dc(16)}-${Dc(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function Dc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Nr="";function aa(){try{return localStorage.getItem(
ra)??Nr}catch{return Nr}}function ia(e){Nr="";try{e?localStorage.setItem(ra,e):localStorage.removeItem(ra)}catch{Nr=e}}async function ca(){let e=aa();try{Je=await On("session")}catch(t){if(rt(t).status!==
401||!e)throw t;aa()===e&&ia(""),Je=await On("session")}return Je}async function Ic(e){let t=await we("POST","session",e);ia(t.secret)}async function Wc(){try{await we("DELETE","session")}finally{ia("")}}function O(e,t={}){return re(`#/${e}`,t)}function Ge({queue:e,id:t}){return O("job",{queue:e,id:t})}function ua(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function xe(e){let{view:t,params:n}=ua();return O(t,{...n,...e})}function ro(e){location.hash=e}function Oo(e){location.replace(e)}function Bc(){let[e,t]=j(ua);return Et(
()=>{let n=()=>t(ua());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Fs(e){let t;return()=>t??=e()}var lh=Fs(()=>new Intl.NumberFormat("en")),ah=Fs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Hc=Fs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),ih=Fs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),ch=Fs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),de="\u2013",M=e=>lh().format(e),Dn=e=>ah().format(e);function tt(e){return e===null?de:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function D(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Kt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${tt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Mo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function _e(e){return e===null?de:e<.001?"<1 ms":e<.9995?`${tt(Math.round(e*1e4)/10)} ms`:e<59.95?`${tt(Math.round(e*10)/
10)} s`:Fe(Math.round(e))}function Fe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var fa=0;function jc(e){let t=Date.parse(e)-Date.now();Math.abs(t-fa)>3e3&&(fa=t)}var gt=()=>(Date.now()+fa)/1e3,B=e=>Date.parse(e)/
1e3,lt=e=>Fe(gt()-B(e));function Fn(e){let t=gt()-B(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Fe(t).split(" ",2).join(" ")} ago`:`in ${Fe(t>-60?-t:Math.floor(-t/60)*60)}`}var Ar=()=>Hc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Ae=e=>Hc().format(e*1e3),Is=e=>ih().format(e*1e3),zc=e=>ch().format(e*1e3);function me(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Yt(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Vc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var dt={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var uh=1e4,fh=350,da=!1,ma=0,Ws=()=>history.state??{};function Lr(e){history.replaceState({...Ws(),...e},"")}function Uc(e,t){let n=pe(null),o=pe(t);return Te(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ws().top===void 0?void 0:dh(Ws())),[e]),n}function dh({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,uh);function r(){da=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}da=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function mh({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Lr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function ph(){clearTimeout(ma),da||(ma=setTimeout(()=>Lr({top:scrollY,link:void 0}),
fh))}history.scrollRestoration="manual";addEventListener("click",mh);addEventListener("scroll",ph,{passive:!0});addEventListener("popstate",()=>clearTimeout(ma));var ge=2e3,Se=5e3,je=15e3;function pa(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return To.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),To.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var hh=0;function ha(e){Te(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((hh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function I(e,t){let[n,o]=j({});return ha(e!==""&&n.path!==e),Te(()=>{if(e)return pa(async s=>{try{let r=await On(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=rt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function Jc(){let[,e]=j(0);Te(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function as(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Qc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,Qc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},Gc=new Map;function Kc(e){var t=Gc.get(this);return t||(t=new Map,Gc.set(this,t)),
(t=Qc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(m){r===1&&(m||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,m,a):r===3&&(m||a)?(c.push(3,m,a),r=2):r===2&&a===
"..."&&m?c.push(4,m,0):r===2&&a&&!m?c.push(5,0,!0,a):r>=5&&((a||!m&&r===5)&&(c.push(r,0,a,s),r=6),m&&(c.push(r,m,0,s),r=6)),a=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var h=0;h<n[p].length;h++)
o=n[p][h],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[p][h+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=Kc.bind(Xl);var $h={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function jt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${$h[e]} /></svg>`}var qr=()=>{},Yc=()=>{};function In(e){Yc({content:e})}function Bs(e){qr(e)}function Zc(){let[e,t]=j(void 0),[n,o]=j(void 0),s=pe(null);[qr,Yc]=[t,o],Et(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Te(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${jt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${jt} name="close" />
				</button>
			</div>`}
		</div>`}function nt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=j(!1);if(!et())return null;async function c(){if(!a){i(!0);try{qr(await n())}catch(p){qr({text:me(rt(p).message),bad:!0})}i(
!1),so()}}let f=p=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>In(f):c}>
		${r??e}
	</button>`}function Hs({kind:e,name:t,paused:n,style:o}){return l`<${nt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await we("POST",le(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function he({title:e,above:t,badge:n,children:o}){return Et(()=>{document.title=`${e} \xB7 ${Je.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ce({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ae({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ee({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Q({
tone:e,children:t}){return l`<div class="callout ${e}"><${jt} name=${e} /><div>${t}</div></div>`}function te({of:e}){return e.problem?l`<${Q} tone="bad">${me(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ce({at:e}){return e?l`<time datetime=${e} title=${Ae(B(e))}>${Fn(e)}</time>`:de}function mt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Xc({tags:e}){return e.map(t=>l`<a class="tag" href=${O("jobs",{tag:t})}>${t}</a>`)}function Wn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Co({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Mn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${xe({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Tt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=j(o),a=pe(0);Et(()=>r(c=>c.trim()===o?c:o),[o]),Et(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(p=>[p,""]));a.current=setTimeout(()=>Oo(xe({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function is(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Po(e){try{return e(localStorage)??null}catch{return null}}var ga=new URL("icon.svg",import.meta.url).href,gh=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function eu({entry:e,overview:t,away:n,onSignOut:o}){
let s=pe(null);Te(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Je,c=a.filter(([h,,m])=>h===e||m||bh(h,t)),f=Je.name==="anyone"?t?.
node.mode:Je.name,p=()=>Wc().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${O("")}>
			<img src=${ga} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,m,b,y])=>l`<li>
				<a href=${O(h)} aria-current=${h===e?"page":void 0}>
					<${jt} name=${h||"overview"} />
					${m}
					${!!b&&l`<span class="wrong">${Dn(b)}<span class="unseen"> ${y}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Je.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Je.session&&l`<button class="link" onClick=${p}>Sign out</button>`}
			<${_h} />
		</div>
	</nav>`}function bh(e,t){if(e==="batches")return!!Je.batches;let n=gh.get(e);return!n||!!t&&(t.uses?.[n]??!0)}var $a="pogod theme",ba=matchMedia("(prefers-color-scheme: dark)");function tu(e){document.
documentElement.dataset.theme=e??(ba.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var nu=()=>tu(Po(e=>e.getItem($a)));ba.addEventListener("change",nu);nu();function _h(){let[,e]=j(""),t=document.
documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===ba.matches;Po(s=>o?s.removeItem($a):s.setItem($a,t)),tu(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${jt} name="theme" />
	</button>`}function ye({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=pe(null),i=pe(new Map),c=h=>i.current.get(o(h))??i.current.size,f=as(a.current)?[...n].sort((h,m)=>c(h)-c(m)):n;i.current=
new Map(f.map((h,m)=>[o(h),m]));let p=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${xe({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(h=>l`<tr key=${o(h)}>
				${r.map(m=>l`<td class=${m.style}>${m.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var at=50;function Nt(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Rt({from:e,total:t,param:n="from",size:o=at}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${xe({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${xe({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function ou({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function wh({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await we("POST",le("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${nt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function su({params:e}){let t=I(Je.batches?re("batches",{match:e.match,cursor:e.from}):"",Se),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${O("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ae} tone=${ou(a)[1]}>${ou(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${Wn} n=${a.failed} tone="bad" label="failed"
				href=${O("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ce} at=${a.created_at} />`},et()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${wh} batch=${a} />`}];
if(!Je.batches)return l`<${he} title="Batches" />
			<${L}>
				<${ee} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${he} title="Batches"><${Tt} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${te} of=${t} />`}
			${n?.length===0&&l`<${ee} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${ye} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${xe({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${xe({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Bn=e=>e.name||e.id;function cs(){let{data:e}=I("nodes",je*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function ru(){let e=I("nodes",ge),t=e.data?.nodes;return l`<${he} title="Cluster" />
		${t?l`
			<${yh} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${kh} key=${n.id} node=${n} />`)}</div>
		`:l`<${te} of=${e} />`}`}function yh({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Bn),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${Q} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${Q} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${D(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${Q} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var _a=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function vh(e){return e===null?de:_a(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${_e(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function kh({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ae} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ce} at=${e.
last_heard_at} />`],["Behind by",e.lag?D(e.lag,"change"):"nothing"],["Clock",n&&vh(e.clock_offset_ms)],["Round trip",n&&!e.self&&_e(e.round_trip_ms/1e3)],["Free disk",r&&_a(r.low_space,Kt(r.disk_free_bytes))],
["Data and log",r&&`${Kt(r.file_bytes)} and ${Kt(r.log_bytes)}`],["A write takes",r&&_a(r.slow,r.sync_median_ms?_e(r.sync_median_ms/1e3):de)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&lt(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Bn(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${Q} tone="warn">${me(i)}<//>`)}
		${n&&e.error&&l`<${Q} tone="warn">${me(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function xh({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Bn(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${me(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var Sh=[{title:"What happened",cell:xh},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ce} at=${e.last_at} />`}];
function lu(){let{data:e}=I("nodes",Se),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${ye} label="Limits reached" columns=${Sh} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var Th=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${de}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function au({params:e}){let t=I("apps",Se),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=I(o?re(le("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Se),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${L} title=${o.id} aside="${D(o.connections,"connection")} · ${D(o.channels,"channel")}">
			${!r&&l`<${te} of=${s} />`}
			${r?.length===0&&l`<${ee} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${ye} label="Channels" columns=${Th} rows=${r}
					id=${p=>p.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${he} title="Channels">
			${o&&l`<${Tt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Mn} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
			`}
		<//>
		${!t.data&&l`<${te} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${ee} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${Q} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${lu} />`}
		${f}`}var iu=e=>cu(e,{lenient:!1}),ya=e=>cu(e,{lenient:!0});function cu(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new wa(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Oh=new TextDecoder("utf-8",{ignoreBOM:!0}),wa=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Oh.decode(this.#t.subarray(this.#e,this.#e+=t))}};var uu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Mh=new RegExp(uu,
"i"),Ch=new RegExp(`(?:${uu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Fr="\u2022\u2022\u2022\u2022\u2022\u2022",zs=e=>Mh.test(e);function Ir(e){
let t=Ch.exec(e);return t?e.slice(0,t.index+t[0].length)+Fr:e}function lo(e){return fu(e)??iu(e)??{kind:"string",text:e}}function Wr(e){return fu(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Vs=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Dr(e){return e.kind==="string"?lo(e.text):e}function fu(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Hn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var du=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function mu({payload:e,attempts:t,max_attempts:n=0}){let o=du.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var va=e=>du.test(e);function us(e){
if(!e.members)return Ir(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return pu(t,0).slice(0,200)}function pu(e,t){return e.slice(0,8).map(([o,s])=>zs(o)?`${o}: ${Fr}`:
/^\d+$/.test(o)?js(Dr(s),t):`${o}: ${js(Dr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function js(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Ir(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Hn(e,"class"),Hn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${js(s,t)}`;if(e.text)return n(e.text);let r=t<2?pu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var Ph=10*365*86400;function Js({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&B(t)-B(n)>=Ph}function Gs(e){return e.filter(t=>!t.ended_at||jn(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var Eh=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function jn({kind:e,name:t}){let n=Eh.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function hu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var Us=e=>e.ended_at??e.started_at??"";function $u(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>B(Us(s))-B(Us(r)))){let s=B(Us(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function gu(e){let t=mu(e),n=t&&!va(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Br(e){let{spent:t,most:n,uncounted:o}=gu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function bu(e){let{spent:t,most:n,uncounted:o}=gu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function _u({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return va(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function wu({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function yu({ended_at:e},t){return Gs(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&B(o.ended_at)<=B(e))}function zt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Ae(B(t))} · <${ce} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Hr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Ge(e)}>${n?l`<${mt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${O(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function jr(e){let{data:t}=I(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Cn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${tt(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Mo(a)}</b> · ${tt(n)} of ${tt(o)}${r}</p>
	</div>`}var Eo=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],fs=(e="")=>e.startsWith("offer/"),zr=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],vu="hears of it only at its next step or c\
all of touch(), and may finish its job first.",ku=`A remote worker without a supervisor ${vu}`;function ka(e){return zr(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${vu}`}function Vr({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await we("POST",le("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=zr(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${nt} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}var xu=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Qs=e=>xu.get(e)?.label??e,Ur=e=>/concurrency|rate/.test(e)?`${Qs(e)} limit`:Qs(e),ao=e=>xu.get(e)?.cause??(e||
"a free process");function Jr({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var No=(e,t)=>D(e,`${t} child`,`${t}\
 children`),Ks=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),Ys=({steps:e=[]})=>Ks(e,"failed")+Ks(e,"cancelled"),Su=({steps:e,children:t})=>e?Ks(e,"open"):t?.open??0,Tu=e=>e.state==="failed"?0:Su(e);
function Ou(e){return e.steps?Ys(e)?`It runs ${No(Ys(e),Ks(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${No(Ks(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function Mu(e){let t=Su(e);if(e.state==="failed")return t?`It leaves ${No(t,"open")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.step_count;
return[t>0&&`It cancels ${No(t,"open")}, and any open descendants.`,!t&&Ys(e)>0&&"If it has open descendants, they are cancelled.",n&&"If it has open children, they are cancelled.",e.parent&&"Its pare\
nt counts it as cancelled."].filter(Boolean).join(" ")}var Cu=100,Nh=600;function Ro({value:e,depth:t=0}){let[n,o]=j(Cu),{members:s}=e;if(!s)return l`<${Pu} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Cu);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${Rh} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function Rh({name:e,value:t,depth:n,open:o}){let s=st(()=>Dr(t),[t]),[r,a]=j(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=j(!1),f=l`<bdi class="name">${e}</bdi>`;if(zs(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Fr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${Pu} value=${s} revealed=${i} /></li>`;let p=D(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${m=>a(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&l`<${Ro} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Pu({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=j(!1),r=t.slice(0,Nh),a=o?t:n?r:Ir(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Zs=5,Ah=100,Lh=4096;function $n({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function Xs({awaits:{kind:e,name:t}}){let n=jn({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${$n} name=${n.
step} />`:e==="children"?l`Waits for the children of <${$n} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${$n} name=${t} />`}function xa({job:e}){return!e.due_at||Js(e)?"without \
a time-out":l`until ${Ae(B(e.due_at))} (<${ce} at=${e.due_at} />)`}function Sa({name:e,counts:t}){return l`<p><a href=${xe({step:e,state:"",from:""})}>${Jr(t)}</a></p>`}function Eu({steps:e}){let[t,n]=j(
!1),o=a=>a.map(i=>l`<${qh} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*Zs,r=e.slice(Zs);return l`${o(e.slice(0,Zs))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${D(r.length-Zs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-Zs):r)}`}function qh({step:e}){let[t,n]=Dh(e),o=jn(e),s=l`<span class="muted">${t}</span> <${$n} name=${o?.step??e.name} />`,r=o?Ih:Wh;return l`<${zt} title=${s} at=${Us(e)} tone="${n} step">
		<p class="muted">${Fh(e)}${e.sent_by&&l`, sent <${Hr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Sa} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${Bh} step=${e} />`}
	<//>`}function Dh({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=jn({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function Fh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=_e(B(n)-B(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||B(n)<B(o)?", ended early by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait\
 of ${r}`}function Ih({text:e}){return Vs(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Wh({step:{kind:e,name:t},text:n}){let[o,
s]=j(!1),r=e==="signal"?"Value":"Result",a=n.length>Lh||zs(t),i=st(()=>a&&!o?void 0:Wr(n),[n,a&&!o]),c=st(()=>a||!i?.members?Kt(new Blob([n]).size):us(i)||"empty",[n,a]);return Vs(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=Ah?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Ro} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Ro} value=${i} />
		</div>`}
	</details>`}function Bh({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Ge(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var Nu=10,Ru={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Open","calm"],completed:["Completed","good"]};function Gr({parent:{queue:e,id:t,step:n,key:o}}){return l`Child of <a href=${O(
"job",{queue:e,id:t,step:n})}>job ${t}</a> as <${$n} name=${o} />`}function Ta({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${Jr(e)}</p>
	</div>`}function Au({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${Hh} key=${o.name} job=${e} step=${o} params=${t} />`}function Hh({
job:e,step:{name:t,children:n,ended_at:o},params:s}){let{state:r=""}=s,a=Nt(s),i=le("queues",e.queue,"jobs",e.id,"children"),c=n.open>0||e.state==="ready"||e.state==="reserved",p=I(re(i,{name:t,state:r,
offset:a,limit:Nu}),c?ge:je),h=p.data?.counts??n,m=p.data?.children??[],b=[["","All"],...Object.entries(Ru).map(([x,[E]])=>[x,E])],y=h[r||"total"]??0,v=!o&&h.failed>0&&l`<${Vh} path=${i} name=${t} failed=${h.
failed} />`;return l`<${L} title=${l`<span>Children of <${$n} name=${t} /></span>`} aside=${v}>
		<div class="inside family">
			<${Ta} of=${h} />
			<${Mn} label="State of the children" options=${b} param="state" value=${r} />
			${p.data&&m.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!p.data&&l`<${te} of=${p} />`}
		${m.length>0&&l`<${ye} label="Children" columns=${jh} rows=${m}
			id=${x=>x.key} />`}
		<${Rt} from=${a} total=${y} size=${Nu} />
	<//>`}var jh=[{title:"Child",cell:e=>l`<${zh} child=${e} />`},{title:"Queue",style:"w9 medium muted",cell:e=>e.queue}];function zh({child:e}){let{state:t,job_state:n,reason:o}=e,[s,r]=Ru[t],a=l`<bdi>${e.
key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Ge(e)}>${a}</a>`:l`<span class="gone">${a}</span>`}
			<${ae} tone=${r}>${t==="open"&&n?dt[n]:s}<//>
		</div>
		${o&&l`<p class="remark bad">${Yt(o)}</p>`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function Vh({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await we("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${No(s,"failed")}.${r}`,bad:s===0}};return l`<${nt} verb="Retry ${No(n,"failed")}" style="small primary" act=${o} />`}function io({label:e,of:t,style:n,...o}){return et()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>In(r=>l`<${Uh} ...${o} close=${r} />`)}>${e}</button>`:null}function Uh({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=j(!1),[i,c]=j("");async function f(p){if(p.preventDefault(),r)return;let h=p.target,m=Object.fromEntries([...new FormData(h)].map(([b,y])=>[b,String(y).trim()]));a(!0);try{
let b=await n(m);Bs(typeof b=="string"?{text:b}:b),h.isConnected&&s()}catch(b){let y=me(rt(b).message);h.isConnected?c(y):Bs({text:y,bad:!0})}a(!1),so()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${Q} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function zn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var Jh=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function er(){let[e,t]=j("900");return l`<${zn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Jh.map(o=>l`<option value=${o}>${Fe(o)}</option>`)}
		</select>
	<//>`}function Lu({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function Oa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await we("POST",le("queues",t,"signals"),Gh(e,f,c));return p.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${io} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${zn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${zn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Gh(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new qn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Ma({steps:e,step_count:t=0}){return e?Gs(e).length>0||e.some(n=>n.children):t>0}function qu({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=hu(Gs(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=Ys(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${io} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${Ou(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Du({kind:e,name:t}){let n=jn({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Qh={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Qr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${ae} tone="warn">${n?"Stopped":"Stopping"}<//>`:
fs(o)?l`<${ae} tone="calm">Offered<//>`:l`<${ae} tone=${Qh[e]}>${dt[e]}<//>`}function Fu({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Ge(await we("POST",le("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=Ma(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${nt} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Kr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Eo(e.worker),f=Tu(e)>0,p=async(z="retry")=>{let A=await we("POST",le("queues",s,"failed",o,z));return n?.(
Ge(A)),{text:"Retried as a new job.",href:n?void 0:Ge(A)}},h=async()=>(await we("POST",le("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),m=async()=>(await we(
"DELETE",le("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${ka(c)}`:""}`}:(n?.(),{text:f?"Deleted the job. Its open children are being cancelled.":"Delet\
ed the job."}),b=t?`job ${o}`:void 0,y=t?"small":"primary",v=r==="reserved"?"Stop":"Delete",x=c?`It is not tried again. ${ka(c)}`:"It is interrupted, and not tried again.",E=r==="reserved"?x:"This can\
not be undone.",k=Ma(e)?l`<${qu} job=${e} style=${y} retry=${p} />`:l`<${nt} verb="Retry" of=${b} style=${y} act=${p} />`,R=i?.kind==="signal",T=r==="delayed"&&i?.kind!=="children"&&!(R&&t);return l`${r===
"failed"&&k}
		${R&&l`<${Oa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${y} />`}
		${T&&l`<${nt} verb="Run now" of=${b} style=${R?"":y} act=${h}
			ask=${i?Du(i):void 0} />`}
		${!R&&!t&&Lu(e)&&l`<${Oa} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Vr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${nt} verb=${f?`${v} and cancel children`:v} of=${b} style=${t?"plain":""}
					act=${m} ask=${[`${v} job ${o}?`,`${E} ${Mu(e)}`]}>
				${t?l`<${jt} name="delete" />`:void 0}
			<//>
		`}`}var Kh=262144,Iu=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,Yh=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Iu}`),Zh=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Iu}`),
Xh=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),e$=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,t$=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,n$=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ea(e){let t=e.slice(0,Kh),n=Yh.exec(t)?.[1];if(n)return r$(Ca(n));let[,o,s=""]=Zh.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return s$(Ca(s));let r=Hn(ya(Ca(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:c$(Hn(r,"message")??r)}function Wu(e,t=[]){let n=Ea(e);return n?.heading?us(Na(o$(n.heading,t))):n?us(n):e.startsWith('{"messenger":1,')?"":us(lo(e))}var Bu=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Hu(n));function o$(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var s$=e=>t$.test(
e)?{...lo(e),heading:[]}:lo(e),Ca=e=>Hn(lo(`["${e}"]`),"0")?.text??"",Na=e=>({kind:"object",text:"",members:e}),Pa=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function r$(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=ya(e);if(!t?.members)return;let n=i$(t),o=Na(n.map(([s,r])=>[s,l$(r)]));return e$.test(t.text)?{...o,
heading:Bu(n)}:o}var Hu=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),l$=e=>Hu(e)?{kind:"literal",text:js(e)}:e,a$=([e,{text:t}])=>Xh.test(e)||e==="job"&&t==="null";function i$(e){let{
text:t,members:n=[]}=e,o=s=>Pa(Hn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Pa(s[0][1].members):s}}return n.filter(s=>!a$(s))}function c$(e){let n=(Hn(ju(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:zu(i).join(", ")}]),o=n$.get(e.
text),s=o?Pa(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Bu(n).filter(([,{text:a}])=>a);return{...Na([...n,...s.filter(([a])=>a)]),heading:r}}function ju(e){let t=Hn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&ju(n[1])}function zu({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:zu(n))}function Vu({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=j(!1),[r,a]=j(!1),i=st(()=>Ea(e),[e]),c=st(()=>i&&!r?i:lo(e),[e,r]),f=l`${n<t?`the first ${Kt(n)} of ${Kt(t)}`:Kt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Own data":"Whole"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${f}>
		${n<t&&l`<${Q} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${Co} label="Payload">${e}<//>`:l`<div class="tree"><${Ro} key=${r} value=${c} /></div>`}
	<//>`}function Uu({text:e}){let t=st(()=>Wr(e),[e]);return l`<${L} title="Result">
		${Vs(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Ro} value=${t} /></div>`}
	<//>`}function Ju({job:{queue:e,id:t,worker:n},take:o}){if(fs(n))return null;let s=le("queues",e,"jobs",t),r=!!Eo(n);return l`<div class="running">
		<${p$} path="${s}/output" remote=${r} />
		${!r&&l`<${u$} path="${s}/stack" take=${o} />`}
	</div>`}function Ra(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function u$({path:e,take:t}){let[n,o]=j(Number(t)),[s,r]=j({request:0});Et(()=>{if(n===0)return;let m=new AbortController;
return On(e,m.signal).then(b=>r({request:n,stack:b}),b=>m.signal.aborted||r({request:n,problem:rt(b).message})),()=>m.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${Q} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${f$} stack=${a} />`}
		</div>
		${a&&!f&&l`<${d$} stack=${a} />`}
	<//>`}var Gu=({file:e})=>e!==""&&!e.includes("/vendor/");function f$({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Gu)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ce} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function d$({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Gu(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var m$=8;function p$({path:e,remote:t}){let{data:n,problem:o}=I(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=pe(null),a=pe(!0);Te(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:m=0,clientHeight:b=0}=r.current??{};a.current=h-m-b<m$},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
p=f?l`<p class="muted">${me(f)}</p>`:n&&l`<${Ra} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:p}
	</div><//>`}var h$=65536,$$=262144,g$=256;function Qu({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>h$?t==="reserved"&&n?Se:je*4:s.reduce((a,i)=>a+g$+(i.result?.length??0),0)<=$$?
ge:t==="ready"||t==="reserved"?Se:je}function Ku({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=j(ge),a=I(le("queues",t,"jobs",n),s),i=cs(),{data:c,problem:f}=a,p=st(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&Qu(c)!==s&&r(Qu(c)),!c||f?.status===404){let E=l`<${L}>
			<${ee} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${O("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${he} title="Job ${n}" above=${["Jobs",O("jobs")]} />
			${f?.status===404?E:l`<${te} of=${a} />`}`}let h=O("jobs",{queue:t,state:c.state}),m=[c.stopped?`Jobs of ${t}`:`${dt[c.state]} in ${t}`,h],b=l`<${Qr} job=${c} />`,y=p>=c.payload_bytes,v=location.hash,
x=E=>{location.hash===v&&Oo(E??h)};return l`<${he} title=${c.name||`Job ${c.id}`} above=${m} badge=${b}>
			<${Kr} job=${c} onGone=${x} />
			${c.state==="completed"&&y&&l`<${Fu} job=${c} onGone=${x} />`}
		<//>
		${c.id!==n&&l`<${Q} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${Q} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${Q} tone="calm">
			<${Gr} parent=${c.parent} />, in its step <${$n} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${Q} tone="calm"><${Xs} awaits=${c.awaits} /> <${xa} job=${c} />.<//>`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Cn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Uu} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${Ju} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Au} job=${c} params=${e} />
		<div class="job">
			<${L} title="Time line"><${y$} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Vu} job=${c} kept=${p} />
				<${L} title="Details"><${b$} job=${c} /><//>
			</div>
		</div>`}function b$({job:e}){let t=e.state==="reserved"&&zr(Eo(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Name",e.name&&l`<a href=${O("name",{name:e.name})}><${mt} name=${e.name} /></a>`],["Queue",l`<a href=${O("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${O("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${O("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Xc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Br(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&_e(e.timeout)],["Back-off",_u(e).map(_e).join(", ")],["Expires",e.expires_at&&l`<${ce} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var _$=new Map([["acked",
["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["\
unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[Yu,w$]=[-1/0,1/0];function y$({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,
r={nameOf:t,steps:o},a=(p,h)=>[p.id===e.original_id?Yu:B(p.pushed_at),l`<${x$} key=${p.id} job=${e} of=${p} before=${h} />`],i=[...Aa(e.trail_omitted,"earlier job"),...n.flatMap((p,h)=>[a(p,n[h-1]),...S$(
p,r)]),a(e,n.at(-1)),...v$(e,r)],c=o.filter(({kind:p,name:h})=>p!==s?.kind||h!==s.name),f=$u(c,i.map(([p])=>p));return l`<ol class="timeline">
		${f.flatMap((p,h)=>[p[0]&&l`<${Eu} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[h]?.[1]])}
	</ol>`}function Aa(e,t){return e>0?[[Yu,l`<${zt} title="${D(e,t)}, not kept" />`]]:[]}function v$(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),c=Aa(a,"earlier attempt");for(let[f,p]of n.entries()){let h=n[f-1]?.ended_at??(a?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;c.push(
[B(p.ended_at),l`
			<${Xu} key="${e.id} ${f}" ...${t} open=${p===r} after=${h} attempt=${m} />
		`])}return o==="failed"&&s&&c.push([B(s),l`<${zt} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${Ao} text=${e.reason} open />`}
		<//>`]),[...c,[w$,l`<${k$} job=${e} nameOf=${t.nameOf} />`]]}function k$({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${Xs} awaits=${o} /></span>`;
return l`<${zt} title=${r} at=${s} tone="accent">
			<p class="muted"><${xa} job=${e} /></p>
			${e.children&&l`<${Sa} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${zt} title="Waits for ${ao(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${zt} title="Due" at=${e.due_at} tone="accent" />`:fs(e.worker)?l`<${zt} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${zt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${lt(e.reserved_at??e.pushed_at)}, in ${Zu(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${ce} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Zu(e,t,n){let o=Eo(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function x$({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${zt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Hr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${zt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function S$(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=Aa(s,"attempt");for(let[i,c]of n.entries())a.push([B(c.ended_at),l`
			<${Xu} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([B(e.ended_at),l`<${zt} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${Ao} text=${o} />`}
		<//>`]),a}function Xu({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?Vc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[c,f]=_$.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=_e(B(e.ended_at)-B(e.started_at)),h=e.outcome==="postponed"&&", and spent no attempt",m=h?wu(e,s):`Attempt ${e.attempt} ${c}`,b=t&&!s.some(y=>y.started_at)?B(e.started_at)-B(t):0;return l`<${zt} title=${m} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${b>=1&&`began ${Fe(b)} later, `}ran ${p} in ${Zu(e.worker,e.node,o)}${h}
		</p>
		${!h&&e.outcome!=="acked"&&l`<${T$} attempt=${e} steps=${s} />`}
		<${Ao} text=${a} open=${n} />
		<${tr} text=${i} open=${n} />
		${n&&!h&&!e.output&&l`<${Ra} />`}
	<//>`}function T$({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${$n} name=${e.failed_step} /> has thrown.</p>`;let n=yu(e,t);return n&&l`<p class="muted">The last finished step was <${$n} name=${n.
name} />.</p>`}function Ao({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${Co} label="Stack trace">${s}<//>
		</details>`}`}function tr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${Co} label="Output">${n}<//>
	</details>`}function ef({state:e,attempts:t,awaits:n,last_attempt:o,history:s}){if(e!=="delayed")return dt[e];if(n&&jn(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let r=o??s?.at(-1);return r?.
outcome==="postponed"?"Waiting":r||t>0?"Backing off":"Scheduled"}function co(e){let[t,n]=j(!1),o=I(e?re("jobs/reasons",e):"",t?300:Se);return Et(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function uo({polled:e,filter:t,most:n=6}){let[o,s]=j(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:p,label:h})=>l`<a class="row two-lines whole" title=${Yt(h)}
					href=${O("jobs",{state:"failed",...t,reason:p})}>
				${Yt(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>l`<${ce} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>l`<b class="bad">${M(p.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${D(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${te} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ee} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${ye} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&l`<footer>And ${D(i,"job")} with rarer reasons.</footer>`}
	<//>`}var O$=["reasons","messages","names","queues"],M$=1e3,C$=5,tf=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function nf(e,t){for(let n of O$){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<M$)&&o.set(s,(o.get(s)??0)+r)}}function of({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Yt(n)}function sf({contents:e,total:t,ofGroup:n}){let o=a=>Yt(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${La} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${La} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${La} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function La({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,C$),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function Yr(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var rf=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(B(e));function lf(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":rf(e)?Ae(B(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var P$=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function af({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Ae(B(t))}`,a=()=>In(i=>l`<${E$} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Yr(s)} when">
			${P$.map(([i,c])=>l`<a href=${xe({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${xe({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function qa(e=""){if(!rf(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function E$({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),ro(xe({since:a("since"),before:a("before")}))}let o=qa(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Yr(e.state)} when?</h2>
		<${zn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${qa(e.since)} />
		<//>
		<${zn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${qa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var cf={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},uf={...Object.fromEntries(Object.keys(cf).map(e=>[e,null])),state:Object.keys(dt),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function ff(e,t){return Vn(t)&&!e.id?{dead_letter:"0",...e}:e}var Vn=e=>!!e.uses;function Zr(e,t){return Object.entries(cf).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n===
"since"||n==="before")return{key:n,label:`${Yr(e.state)} ${o}`,value:lf(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=dt[s];return{key:n,
label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function Da(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(
e).every(n=>t.includes(n))}var el={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", or had a \
unique key that is taken"},N$={...el,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},nr={path:"jobs/run",verb:"\
Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal or for children goes on.",skips:", or waited for children",narrows:{awaits_signal:"0"}},
df={...nr,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses the signal. A wait for children goes on.",danger:!0,narrows:void 0},Xr={path:"jobs\
/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their open children are cancelled.",danger:!0},R$={...Xr,effect:"This cannot be undone. Their open children go on."},
A$={...Xr,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their open children are cancelled. ${ku}`},L$=new Map([["failed",[el,R$]],["delayed",[nr,Xr]],[
"ready",[Xr]],["reserved",[A$]]]),q$=new Map([[el,{label:"Retry jobs with steps from the start",deed:N$}],[nr,{label:"Also time out the waits for a signal",deed:df}]]);function mf({filter:e,reason:t,overview:n}){
return et()?L$.get(e.state)?.map(o=>{let s=o===nr&&!Vn(n)?df:o,r=()=>In(a=>l`
			<${F$} deed=${s} filter=${e} reason=${t} close=${a} />
		`);return l`<button key=${o.verb} class=${o===el?"primary":""} onClick=${r}>
			${o===nr?"Run all now\u2026":`${o.verb} all\u2026`}
		</button>`}):null}function D$(e){let t={matched:0,until:"",contents:tf(),share:0,done:0,skipped:0},[n,o]=j({phase:"counting",filter:e,...t}),s=pe(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=[
"queue","state","dead_letter","awaits_signal"],p=Object.keys(e).every(m=>f.includes(m))?"":1,h=n;try{for(let m="",b=0;m!==null&&!s.current;){let y=await On(re("jobs/count",{...h.filter,...r,contents:p,
cursor:m}));[m,b]=[y.next_cursor,b+y.scanned],y.contents&&nf(h.contents,y.contents);let{since:v,before:x}=y;h={...h,filter:{...h.filter,...v&&{since:v},...x&&{before:x}},matched:h.matched+y.count,until:h.
until||(y.until??""),share:b/(y.total||1)},o({...h,phase:m===null?"asking":"counting"})}}catch(m){o({...h,phase:"asking",matched:0,problem:rt(m)})}}async function i(f){let p={...n,phase:"acting"},h="";
try{for(;h!==null&&!s.current;){o(p);let m={...p.filter,...r,...f.options,until:p.until,...h&&{cursor:h}},b=await we("POST",f.path,m);h=b.next_cursor,p={...p,done:p.done+b.count,skipped:p.skipped+(b.skipped??
0)}}}catch(m){let b=rt(m);p={...p,done:p.done+b.count,problem:b}}o({...p,phase:"ended",stopped:h!==null}),so()}let c=()=>void(s.current=!0);return Te(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function F$({
deed:e,filter:t,reason:n,close:o}){let[s,r]=j(e),a=q$.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${I$} key=${!s.narrows} deed=${s} filter=${{...t,...s.narrows}}
		reason=${n} option=${i} close=${o} />`}function I$({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=D$(t),{phase:c,matched:f,done:p,skipped:h,stopped:m,problem:b}=r,y=D(f,"j\
ob"),v=c==="asking"&&f>0,x={...r.filter,queue:t.queue??"all queues"},E=Zr(x,of(r.contents)||n),k=pe(null);Te(()=>{(c==="counting"||c==="acting")&&k.current?.focus()},[c]);let R={counting:"Counting\u2026",
asking:f?`${e.verb} ${y}?`:b?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${y}\u2026`,ended:`${e.done} ${D(p,"job")}`}[c],T=h?e.skips??"":"",z=p<f?`The other ${D(f-p,"job")} had\
 changed meanwhile${T}.`:"",A={counting:`${y} so far.`,asking:f?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${D(p,"job")} so far. It goes on while this stays open.`,ended:m?
`It ended before all ${y} were done.`:z}[c];return l`<h2 id="question" aria-live="polite">${R}</h2>
		<${Zt} rows=${E.map(({label:se,value:Z})=>[se,l`<bdi>${Z}</bdi>`])} />
		${v&&r.contents.queues.size>0&&l`
			<${sf} contents=${r.contents} total=${f} ofGroup=${!!t.reason} />
		`}
		<p>${A}</p>
		${(v||c==="asking"&&!b&&e.narrows)&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(p+h)/f}></progress>`}
		${b&&l`<${Q} tone="bad">${me(b.message)}<//>`}
		<div class="actions">
			<button ref=${k} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":v||c==="counting"?"Cancel":"Close"}
			</button>
			${v&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${y}
			</button>`}
		</div>`}var pf=6,Fa=100;function hf({queue:{queue:e,groups:t,limits:n}}){let[o,s]=j(!1),r=re(le("queues",e,"groups"),{limit:o?Fa:pf}),a=I(t>0?r:"",Se),{groups:i=[],total:c=0}=a.data??{},f=pe(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=c>pf&&l`<span>${D(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>Fa?`Show ${M(Fa)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${p}>
		${t>0&&!a.data?l`<${te} of=${a} />`:i.length===0&&l`<${ee} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${W$} queue=${e} groups=${i} />`}
	<//>`}function W$({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${O("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Fe(B(s)-gt())}`:Ur(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${Wn} n=${s} label="ready in ${o}"
				href=${O("jobs",{queue:e,group:o,state:"ready"})} />`},{title:dt.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${Wn} n=${s} label="running in ${o}"
				href=${O("jobs",{queue:e,group:o,state:"reserved"})} />`},et()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${Ia} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${ye} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Ia({queue:e,group:t,held:n,style:o}){let s=async()=>(await we("POST",le("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${nt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${io} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await we("POST",le("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Fe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${er} />
	<//>`}function Wa(e){let[t,n]=j(!1),{data:o,problem:s}=I(t?"":re("forecasts",{queue:e}),Se);if(s?.status===404&&n(!0),!t)return r=>r.pending>0&&!s?o?.forecasts.find(a=>a.queue===r.queue):void 0}function B$(e){
let t=e<60?5:e<3600?60:600;return Fe(Math.max(Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function Ba({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${B$(t??0)}`;case"\
grows":return`grows by ${tt(n)} a minute`;case"steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var H$="uplot",j$="u-hz",z$="u-vt",V$="u-title",U$="u-wrap",J$="u-under",G$="u-over",Q$="u-axis",Do="u-off",K$="u-select",Y$="u-cursor-x",Z$="u-cursor-y",X$="u-cursor-pt",eg="u-legend",tg="u-live",ng="\
u-inline",og="u-series",sg="u-marker",$f="u-label",rg="u-value",sr="width",rr="height";var gf="bottom",ds="left",Ha="right",ri="#000",bf=ri+"0",ja="mousemove",_f="mousedown",za="mouseup",wf="mouseenter",yf="mouseleave",vf="dblclick",lg="resize",ag="scroll",kf="change",rl="dppxchange",li="\
--",_s=typeof window<"u",Qa=_s?document:null,ps=_s?window:null,ig=_s?navigator:null,Ne,tl;function Ka(){let e=devicePixelRatio;Ne!=e&&(Ne=e,tl&&Za(kf,tl,Ka),tl=matchMedia(`(min-resolution: ${Ne-.001}d\
ppx) and (max-resolution: ${Ne+.001}dppx)`),Fo(kf,tl,Ka),ps.dispatchEvent(new CustomEvent(rl)))}function Xt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Ya(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Qe(e,t,n){e.style[t]=n+"px"}function gn(e,t,n,o){let s=Qa.createElement(e);return t!=null&&Xt(s,t),n?.insertBefore(s,o),s}function cn(e,t){return gn("div",e,t)}var xf=new WeakMap;
function Pn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=xf.get(e);r!=a&&(e.style.transform=r,xf.set(e,r),t<0||n<0||t>o||n>s?Xt(e,Do):Ya(e,Do))}var Sf=new WeakMap;function Tf(e,t,n){let o=t+n,s=Sf.
get(e);o!=s&&(Sf.set(e,o),e.style.background=t,e.style.borderColor=n)}var Of=new WeakMap;function Mf(e,t,n,o){let s=t+""+n,r=Of.get(e);s!=r&&(Of.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ai={passive:!0},cg={...ai,capture:!0};function Fo(e,t,n,o){t.addEventListener(e,n,o?cg:ai)}function Za(e,t,n,o){t.removeEventListener(e,n,
ai)}_s&&Ka();function bn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:en((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function nd(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var od=e=>e!=null,sd=e=>e!=null&&e>0,il=nd(od),ug=nd(sd);function fg(e,t,n,o=0,s=!1){let r=s?ug:il,a=s?
sd:od;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let p=e[f];a(p)&&(p<i?i=p:p>c&&(c=p))}return[i??Ie,c??-Ie]}function cl(e,t,n,o){
let s=Ef(e),r=Ef(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Un:rd,i=s==1?en:un,c=r==1?un:en,f=i(a(_t(e))),p=c(a(_t(t))),h=hs(n,f),m=hs(n,p);return n==10&&(f<0&&(h=We(h,-f)),p<0&&(m=We(m,-p))),
o||n==2?(e=h*s,t=m*r):(e=cd(e,h),t=ul(t,m)),[e,t]}function ii(e,t,n,o){let s=cl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var ci=.1,Cf={mode:3,pad:ci},ar={pad:0,soft:null,mode:0},dg={min:ar,max:ar};
function ll(e,t,n,o){return fl(n)?Pf(e,t,n):(ar.pad=n,ar.soft=o?0:null,ar.mode=o?3:0,Pf(e,t,dg))}function Pe(e,t){return e??t}function mg(e,t,n){for(t=Pe(t,0),n=Pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Pf(e,t,n){let o=n.min,s=n.max,r=Pe(o.pad,0),a=Pe(s.pad,0),i=Pe(o.hard,-Ie),c=Pe(s.hard,Ie),f=Pe(o.soft,Ie),p=Pe(s.soft,-Ie),h=Pe(o.mode,0),m=Pe(s.mode,0),b=t-e,y=Un(b),v=It(_t(e),
_t(t)),x=Un(v),E=_t(x-y);(b<1e-24||E>10)&&(b=0,(e==0||t==0)&&(b=1e-24,h==2&&f!=Ie&&(r=0),m==2&&p!=-Ie&&(a=0)));let k=b||v||1e3,R=Un(k),T=hs(10,en(R)),z=k*(b==0?e==0?.1:1:r),A=We(cd(e-z,T/10),24),se=e>=
f&&(h==1||h==3&&A<=f||h==2&&A>=f)?f:Ie,Z=It(i,A<se&&e>=se?se:_n(se,A)),ue=k*(b==0?t==0?.1:1:a),K=We(ul(t+ue,T/10),24),N=t<=p&&(m==1||m==3&&K>=p||m==2&&K<=p)?p:-Ie,fe=_n(c,K>N&&t<=N?N:It(N,K));return Z==
fe&&Z==0&&(fe=100),[Z,fe]}var pg=new Intl.NumberFormat(_s?ig.language:"en-US"),ui=e=>pg.format(e),tn=Math,sl=tn.PI,_t=tn.abs,en=tn.floor,bt=tn.round,un=tn.ceil,_n=tn.min,It=tn.max,hs=tn.pow,Ef=tn.sign,
Un=tn.log10,rd=tn.log2,hg=(e,t=1)=>tn.sinh(e)*t,Va=(e,t=1)=>tn.asinh(e/t),Ie=1/0;function Nf(e){return(Un((e^e>>31)-(e>>31))|0)+1}function Xa(e,t,n){return _n(It(e,t),n)}function ld(e){return typeof e==
"function"}function ve(e){return ld(e)?e:()=>e}var $g=()=>{},ad=e=>e,id=(e,t)=>t,gg=e=>null,Rf=e=>!0,Af=(e,t)=>e==t,bg=/\.\d*?(?=9{6,}|0{6,})/gm,Io=e=>{if(fd(e)||mo.has(e))return e;let t=`${e}`,n=t.match(
bg);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Io(s)}e${r}`}return We(e,o)};function Lo(e,t){return Io(We(Io(e/t))*t)}function ul(e,t){return Io(un(
Io(e/t))*t)}function cd(e,t){return Io(en(Io(e/t))*t)}function We(e,t=0){if(fd(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return bt(o)/n}var mo=new Map;function ud(e){return((""+e).split(".")[1]||
"").length}function cr(e,t,n,o){let s=[],r=o.map(ud);for(let a=t;a<n;a++){let i=_t(a),c=We(hs(e,a),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${a}`:o[f]*c,h=(a>=0?0:i)+(a>=r[f]?0:r[f]),m=e==
10?p:We(p,h);s.push(m),mo.set(m,h)}}return s}var ir={},fi=[],$s=[null,null],fo=Array.isArray,fd=Number.isInteger,_g=e=>e===void 0;function Lf(e){return typeof e=="string"}function fl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function wg(e){return e!=null&&typeof e=="object"}var yg=Object.getPrototypeOf(Uint8Array),dd="__proto__";function gs(e,t=fl){let n;if(fo(e)){let o=e.
find(s=>s!=null);if(fo(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=gs(e[s],t)}else n=e.slice()}else if(e instanceof yg)n=e.slice();else if(t(e)){n={};for(let o in e)o!=dd&&(n[o]=gs(e[o],
t))}else n=e;return n}function pt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=dd&&(fl(e[s])?pt(e[s],gs(o[s])):e[s]=gs(o[s]))}return e}var vg=0,kg=1,xg=2;function Sg(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function Tg(e,t){if(Cg(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return Pg(a[0])||(a=Mg(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let p=0;p<f;p++)n.add(c[p])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let p=i[f],h=Array(s).fill(void 0),m=t?t[a][f]:kg,b=[];for(let y=0;y<p.length;y++){
let v=p[y],x=r.get(c[y]);v===null?m!=vg&&(h[x]=v,m==xg&&b.push(x)):h[x]=v}Sg(h,b,s),o.push(h)}}return o}var Og=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Mg(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Cg(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function Pg(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=It(1,en((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var md=[
"January","February","March","April","May","June","July","August","September","October","November","December"],pd=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function hd(e){
return e.slice(0,3)}var Eg=pd.map(hd),Ng=md.map(hd),Rg={MMMM:md,MMM:Ng,WWWW:pd,WWW:Eg};function or(e){return(e<10?"0":"")+e}function Ag(e){return(e<10?"00":e<100?"0":"")+e}var Lg={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>or(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>or(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>or(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>or(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>or(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Ag(e.getMilliseconds())};function di(e,t){t=t||Rg;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Lg[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var qg=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Dg(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==qg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var $d=e=>e%1==0,al=[1,2,2.5,5],Fg=cr(10,-32,0,al),gd=cr(10,0,32,al),Ig=gd.filter($d),qo=Fg.concat(gd),mi=`
`,bd="{YYYY}",qf=mi+bd,_d="{M}/{D}",lr=mi+_d,nl=lr+"/{YY}",wd="{aa}",Wg="{h}:{mm}",ms=Wg+wd,Df=mi+ms,Ff=":{ss}",Le=null;function yd(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?cr(10,0,3,
al).filter($d):cr(10,-3,0,al)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,bd,Le,Le,Le,Le,Le,Le,1],[s*28,"{MMM}",qf,Le,Le,Le,Le,Le,1],[s,_d,qf,Le,Le,Le,Le,Le,1],[o,"{h}"+wd,nl,Le,lr,Le,Le,Le,1],[n,ms,nl,Le,lr,Le,Le,Le,1],[t,Ff,nl+" "+ms,Le,lr+" "+ms,Le,Df,Le,1],[e,Ff+"\
.{fff}",nl+" "+ms,Le,lr+" "+ms,Le,Df,Le,1]];function p(h){return(m,b,y,v,x,E)=>{let k=[],R=x>=a,T=x>=r&&x<a,z=h(y),A=We(z*e,3),se=Ua(z.getFullYear(),R?0:z.getMonth(),T||R?1:z.getDate()),Z=We(se*e,3);if(T||
R){let ue=T?x/r:0,K=R?x/a:0,N=A==Z?A:We(Ua(se.getFullYear()+K,se.getMonth()+ue,1)*e,3),fe=new Date(bt(N/e)),V=fe.getFullYear(),ne=fe.getMonth();for(let Y=0;N<=v;Y++){let ke=Ua(V+K*Y,ne+ue*Y,1),G=ke-h(
We(ke*e,3));N=We((+ke+G)*e,3),N<=v&&k.push(N)}}else{let ue=x>=s?s:x,K=en(y)-en(A),N=Z+K+ul(A-Z,ue);k.push(N);let fe=h(N),V=fe.getHours()+fe.getMinutes()/n+fe.getSeconds()/o,ne=x/o,Y=m.axes[b]._space,ke=E/
Y;for(;N=We(N+x,e==1?0:3),!(N>v);)if(ne>1){let G=en(We(V+ne,6))%24,Oe=h(N).getHours()-G;Oe>1&&(Oe=-1),N-=Oe*o,V=(V+ne)%24;let qe=k[k.length-1];We((N-qe)/x,3)*ke>=.7&&k.push(N)}else k.push(N)}return k}}
return[c,f,p]}var[Bg,Hg,jg]=yd(1),[zg,Vg,Ug]=yd(.001);cr(2,-53,53,[1]);function If(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Wf(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],c,f,p,h,m,b;return o.map(y=>{let v=e(y),x=v.getFullYear(),E=v.getMonth(),k=v.getDate(),R=v.getHours(),T=v.getMinutes(),z=v.getSeconds(),A=x!=c&&i[2]||E!=f&&i[3]||
k!=p&&i[4]||R!=h&&i[5]||T!=m&&i[6]||z!=b&&i[7]||i[1];return c=x,f=E,p=k,h=R,m=T,b=z,A(v)})}}function Jg(e,t){let n=di(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function Ua(e,t,n){return new Date(e,t,n)}
function Bf(e,t){return t(e)}var Gg="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Hf(e,t){return(n,o,s,r)=>r==null?li:t(e(o))}function Qg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function Kg(e,t){return e.series[t].fill(e,t)}var Yg={show:!0,live:!0,isolate:!1,mount:$g,markers:{show:!0,width:2,stroke:Qg,fill:Kg,dash:"solid"},idx:null,idxs:null,values:[]};
function Zg(e,t){let n=e.cursor.points,o=cn(),s=n.size(e,t);Qe(o,sr,s),Qe(o,rr,s);let r=s/-2;Qe(o,"marginLeft",r),Qe(o,"marginTop",r);let a=n.width(e,t,s);return a&&Qe(o,"borderWidth",a),o}function Xg(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function eb(e,t){let n=e.series[t].points;return n._stroke||n._fill}function tb(e,t){return e.series[t].points.size}var Ja=[0,0];function nb(e,t,n){return Ja[0]=
t,Ja[1]=n,Ja}function ol(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function Ga(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var ob={show:!0,x:!0,y:!0,lock:!1,move:nb,points:{one:!1,
show:Zg,size:tb,width:0,stroke:eb,fill:Xg},bind:{mousedown:ol,mouseup:ol,click:ol,dblclick:ol,mousemove:Ga,mouseleave:Ga,mouseenter:Ga},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},vd={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},pi=pt({},vd,{filter:id}),kd=pt({},pi,{size:10}),xd=pt({},vd,{show:!1}),hi='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Sd="bold "+hi,Td=1.5,jf={show:!0,scale:"x",stroke:ri,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Sd,
side:2,grid:pi,ticks:kd,border:xd,font:hi,lineGap:Td,rotate:0},sb="Value",rb="Time",zf={show:!0,scale:"x",auto:!1,sorted:1,min:Ie,max:-Ie,idxs:[]};function lb(e,t,n,o,s){return t.map(r=>r==null?"":ui(
r))}function ab(e,t,n,o,s,r,a){let i=[],c=mo.get(s)||0;n=a?n:We(ul(n,s),c);for(let f=n;f<=o;f=We(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function ei(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Un:rd,p=en(f(n));s=hs(c,p),c==10&&(s=qo[bn(s,qo)]);let h=n,m=s*c;c==10&&(m=qo[bn(m,qo)]);do i.push(h),h=h+s,c==10&&!mo.has(h)&&(h=We(h,mo.get(s))),h>=m&&(s=h,m=s*c,c==10&&(m=qo[bn(m,qo)]));while(h<=
o);return i}function ib(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?ei(e,t,It(c,n),o,s):[c],p=o>=0&&n<=0?[0]:[];return(n<-c?ei(e,t,It(c,-o),-n,s):[c]).reverse().map(m=>-m).concat(p,f)}var Od=/./,
cb=/[12357]/,ub=/[125]/,Vf=/1/,ti=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function fb(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,p=c(10,a),h=c(9,a)-p>=f?Od:c(7,a)-p>=f?cb:c(5,a)-p>=f?ub:Vf;if(h==Vf){let m=_t(c(1,a)-p);if(m<f)return ti(t.slice().reverse(),i.distr,h,un(f/m)).reverse()}return ti(t,i.distr,h,1)}function db(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=_t(c(1,a)-c(2,a));return f<i?ti(t.slice().reverse(),3,Od,un(i/f)).reverse():t}function mb(e,t,n,o){return o==null?li:t==null?"":ui(t)}var Uf={show:!0,
scale:"y",stroke:ri,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Sd,side:3,grid:pi,ticks:kd,border:xd,font:hi,lineGap:Td,rotate:0};function pb(e,t){let n=3+(e||1)*2;return We(n*t,
3)}function hb(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=_t(a-r),c=e.series[t],f=i/(c.points.space*Ne);return o[1]-o[0]<=f}var Jf={scale:null,
auto:!0,sorted:0,min:Ie,max:-Ie},Md=(e,t,n,o,s)=>s,Gf={show:!0,auto:!0,sorted:0,gaps:Md,alpha:1,facets:[pt({},Jf,{scale:"x"}),pt({},Jf,{scale:"y"})]},Qf={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Md,alpha:1,points:{show:hb,filter:null},values:null,min:Ie,max:-Ie,idxs:[],path:null,clip:null};function $b(e,t,n,o,s){return n/10}var Cd={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},gb=pt({},Cd,{time:!1,ori:1}),Kf={};function Pd(e,t){let n=Kf[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,a,i,c,f)}},e!=null&&(Kf[e]=n)),n}var bs=1,ni=2;function Wo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],p=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],m=i.left,b=i.top,y=i.width,v=i.height,x=e.valToPosH,E=e.valToPosV;return p.ori==0?n(s,c,f,p,h,x,
E,m,b,y,v,ml,ws,hl,Nd,Ad):n(s,c,f,p,h,E,x,b,m,v,y,pl,ys,bi,Rd,Ld)}function $i(e,t){let n=0,o=0,s=Pe(e.bands,fi);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function bb(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Jn(e,t,n,o,s,r){return Wo(e,t,(a,i,c,f,p,h,m,b,y,v,x)=>{let E=a.pxRound,k=f.dir*(f.ori==0?1:-1),R=f.ori==0?ws:ys,T,z;k==1?(T=n,z=o):(T=o,z=n);let A=E(h(i[T],f,v,b)),se=E(m(c[T],p,x,y)),
Z=E(h(i[z],f,v,b)),ue=E(m(r==1?p.max:p.min,p,x,y)),K=new Path2D(s);return R(K,Z,ue),R(K,A,ue),R(K,A,se),K})}function dl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?hl:bi,c=n;for(let h=0;h<
e.length;h++){let m=e[h];if(m[1]>m[0]){let b=m[0]-c;b>0&&i(a,c,o,b,o+r),c=m[1]}}let f=n+s-c,p=10;f>0&&i(a,c,o-p/2,f,o+r+p)}return a}function _b(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function gi(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let h=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let b=r(e[h]),y=m==
h?b:r(e[m]),v=h-s;b=a<=0&&v>=0&&v<c?r(e[v]):b;let E=m+s;y=a>=0&&E>=0&&E<c?r(e[E]):y,y>=b&&i.push([b,y])}return i}function Yf(e){return e==0?ad:e==1?bt:t=>Lo(t,e)}function Ed(e){let t=e==0?ml:pl,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,p=0)=>{f==0&&p==0?o(s,r,a,i,c):(f=_n(f,
i/2,c/2),p=_n(p,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,p),n(s,r,a+c,r,a,p),n(s,r,a,r+i,a,f),s.closePath())}}var ml=(e,t,n)=>{e.moveTo(t,n)},pl=(e,t,n)=>{e.moveTo(n,t)},ws=(e,t,n)=>{
e.lineTo(t,n)},ys=(e,t,n)=>{e.lineTo(n,t)},hl=Ed(0),bi=Ed(1),Nd=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Rd=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Ad=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},Ld=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function qd(e){return(t,n,o,s,r)=>Wo(t,n,(a,i,c,f,p,h,m,b,y,v,x)=>{let{pxRound:E,points:k}=a,R,T;f.ori==0?(R=ml,T=Nd):(R=pl,T=Rd);let z=We(k.width*Ne,3),A=(k.size-k.width)/
2*Ne,se=We(A*2,3),Z=new Path2D,ue=new Path2D,{left:K,top:N,width:fe,height:V}=t.bbox;hl(ue,K-se,N-se,fe+se*2,V+se*2);let ne=Y=>{if(c[Y]!=null){let ke=E(h(i[Y],f,v,b)),G=E(m(c[Y],p,x,y));R(Z,ke+A,G),T(
Z,ke,G,A,0,sl*2)}};if(r)r.forEach(ne);else for(let Y=o;Y<=s;Y++)ne(Y);return{stroke:z>0?Z:null,fill:Z,clip:ue,flags:bs|ni}})}function Dd(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var wb=Dd(ws),yb=Dd(ys);function Fd(e){let t=Pe(e?.alignGaps,0);return(n,o,s,r)=>Wo(n,o,(a,i,c,f,p,h,m,b,y,v,x)=>{[s,r]=il(c,s,r);let E=a.pxRound,k=V=>E(h(V,f,v,b)),R=V=>E(m(V,p,x,
y)),T,z;f.ori==0?(T=ws,z=wb):(T=ys,z=yb);let A=f.dir*(f.ori==0?1:-1),se={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:bs},Z=se.stroke,ue=!1;if(r-s>=v*4){let V=U=>n.posToVal(U,f.key,
!0),ne=null,Y=null,ke,G,Wt,Ke=k(i[A==1?s:r]),Oe=k(i[s]),qe=k(i[r]),$e=V(A==1?Oe+1:qe-1);for(let U=A==1?s:r;U>=s&&U<=r;U+=A){let ht=i[U],Ye=(A==1?ht<$e:ht>$e)?Ke:k(ht),Re=c[U];Ye==Ke?Re!=null?(G=Re,ne==
null?(T(Z,Ye,R(G)),ke=ne=Y=G):G<ne?ne=G:G>Y&&(Y=G)):Re===null&&(ue=!0):(ne!=null&&z(Z,Ke,R(ne),R(Y),R(ke),R(G)),Re!=null?(G=Re,T(Z,Ye,R(G)),ne=Y=ke=G):(ne=Y=null,Re===null&&(ue=!0)),Ke=Ye,$e=V(Ke+A))}
ne!=null&&ne!=Y&&Wt!=Ke&&z(Z,Ke,R(ne),R(Y),R(ke),R(G))}else for(let V=A==1?s:r;V>=s&&V<=r;V+=A){let ne=c[V];ne===null?ue=!0:ne!=null&&T(Z,k(i[V]),R(ne))}let[N,fe]=$i(n,o);if(a.fill!=null||N!=0){let V=se.
fill=new Path2D(Z),ne=a.fillTo(n,o,a.min,a.max,N),Y=R(ne),ke=k(i[s]),G=k(i[r]);A==-1&&([G,ke]=[ke,G]),T(V,G,Y),T(V,ke,Y)}if(!a.spanGaps){let V=[];ue&&V.push(...gi(i,c,s,r,A,k,t)),se.gaps=V=a.gaps(n,o,
s,r,V),se.clip=dl(V,f.ori,b,y,v,x)}return fe!=0&&(se.band=fe==2?[Jn(n,o,s,r,Z,-1),Jn(n,o,s,r,Z,1)]:Jn(n,o,s,r,Z,fe)),se})}function vb(e){let t=Pe(e.align,1),n=Pe(e.ascDesc,!1),o=Pe(e.alignGaps,0),s=Pe(
e.extend,!1);return(r,a,i,c)=>Wo(r,a,(f,p,h,m,b,y,v,x,E,k,R)=>{[i,c]=il(h,i,c);let T=f.pxRound,{left:z,width:A}=r.bbox,se=Oe=>T(y(Oe,m,k,x)),Z=Oe=>T(v(Oe,b,R,E)),ue=m.ori==0?ws:ys,K={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:bs},N=K.stroke,fe=m.dir*(m.ori==0?1:-1),V=Z(h[fe==1?i:c]),ne=se(p[fe==1?i:c]),Y=ne,ke=ne;s&&t==-1&&(ke=z,ue(N,ke,V)),ue(N,ne,V);for(let Oe=fe==1?i:c;Oe>=i&&
Oe<=c;Oe+=fe){let qe=h[Oe];if(qe==null)continue;let $e=se(p[Oe]),U=Z(qe);t==1?ue(N,$e,V):ue(N,Y,U),ue(N,$e,U),V=U,Y=$e}let G=Y;s&&t==1&&(G=z+A,ue(N,G,V));let[Wt,Ke]=$i(r,a);if(f.fill!=null||Wt!=0){let Oe=K.
fill=new Path2D(N),qe=f.fillTo(r,a,f.min,f.max,Wt),$e=Z(qe);ue(Oe,G,$e),ue(Oe,ke,$e)}if(!f.spanGaps){let Oe=[];Oe.push(...gi(p,h,i,c,fe,se,o));let qe=f.width*Ne/2,$e=n||t==1?qe:-qe,U=n||t==-1?-qe:qe;Oe.
forEach(ht=>{ht[0]+=$e,ht[1]+=U}),K.gaps=Oe=f.gaps(r,a,i,c,Oe),K.clip=dl(Oe,m.ori,x,E,k,R)}return Ke!=0&&(K.band=Ke==2?[Jn(r,a,i,c,N,-1),Jn(r,a,i,c,N,1)]:Jn(r,a,i,c,N,Ke)),K})}function Zf(e,t,n,o,s,r,a=Ie){
if(e.length>1){let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let p=_t(e[c]-e[i]);p<f&&(f=p,a=_t(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function kb(e){e=e||ir;let t=Pe(
e.size,[.6,Ie,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ve(s),a=1-t[0],i=Pe(t[1],Ie),c=Pe(t[2],1),f=Pe(e.disp,ir),p=Pe(e.each,b=>{}),{fill:h,stroke:m}=f;return(b,y,v,x)=>Wo(
b,y,(E,k,R,T,z,A,se,Z,ue,K,N)=>{let fe=E.pxRound,V=n,ne=o*Ne,Y=i*Ne,ke=c*Ne,G,Wt;T.ori==0?[G,Wt]=r(b,y):[Wt,G]=r(b,y);let Ke=T.dir*(T.ori==0?1:-1),Oe=T.ori==0?hl:bi,qe=T.ori==0?p:(W,Be,$t,Vo,$o,yn,go)=>{
p(W,Be,$t,$o,Vo,go,yn)},$e=Pe(b.bands,fi).find(W=>W.series[0]==y),U=$e!=null?$e.dir:0,ht=E.fillTo(b,y,E.min,E.max,U),At=fe(se(ht,z,N,ue)),Ye,Re,fn,Vt=K,ot=fe(E.width*Ne),wn=!1,Nn=null,nn=null,Yn=null,
Ho=null;h!=null&&(ot==0||m!=null)&&(wn=!0,Nn=h.values(b,y,v,x),nn=new Map,new Set(Nn).forEach(W=>{W!=null&&nn.set(W,new Path2D)}),ot>0&&(Yn=m.values(b,y,v,x),Ho=new Map,new Set(Yn).forEach(W=>{W!=null&&
Ho.set(W,new Path2D)})));let{x0:jo,size:Ms}=f;if(jo!=null&&Ms!=null){V=1,k=jo.values(b,y,v,x),jo.unit==2&&(k=k.map($t=>b.posToVal(Z+$t*K,T.key,!0)));let W=Ms.values(b,y,v,x);Ms.unit==2?Re=W[0]*K:Re=A(
W[0],T,K,Z)-A(0,T,K,Z),Vt=Zf(k,R,A,T,K,Z,Vt),fn=Vt-Re+ne}else Vt=Zf(k,R,A,T,K,Z,Vt),fn=Vt*a+ne,Re=Vt-fn;fn<1&&(fn=0),ot>=Re/2&&(ot=0),fn<5&&(fe=ad);let ur=fn>0,po=Vt-fn-(ur?ot:0);Re=fe(Xa(po,ke,Y)),Ye=
(V==0?Re/2:V==Ke?0:Re)-V*Ke*((V==0?ne/2:0)+(ur?ot/2:0));let Lt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},zo=wn?null:new Path2D,Rn=null;if($e!=null)Rn=b.data[$e.series[1]];else{let{
y0:W,y1:Be}=f;W!=null&&Be!=null&&(R=Be.values(b,y,v,x),Rn=W.values(b,y,v,x))}let ho=G*Re,ie=Wt*Re;for(let W=Ke==1?v:x;W>=v&&W<=x;W+=Ke){let Be=R[W];if(Be==null)continue;if(Rn!=null){let Bt=Rn[W]??0;if(Be-
Bt==0)continue;At=se(Bt,z,N,ue)}let $t=T.distr!=2||f!=null?k[W]:W,Vo=A($t,T,K,Z),$o=se(Pe(Be,ht),z,N,ue),yn=fe(Vo-Ye),go=fe(It($o,At)),Ut=fe(_n($o,At)),on=go-Ut;if(Be!=null){let Bt=Be<0?ie:ho,dn=Be<0?
ho:ie;wn?(ot>0&&Yn[W]!=null&&Oe(Ho.get(Yn[W]),yn,Ut+en(ot/2),Re,It(0,on-ot),Bt,dn),Nn[W]!=null&&Oe(nn.get(Nn[W]),yn,Ut+en(ot/2),Re,It(0,on-ot),Bt,dn)):Oe(zo,yn,Ut+en(ot/2),Re,It(0,on-ot),Bt,dn),qe(b,y,
W,yn-ot/2,Ut,Re+ot,on)}}return ot>0?Lt.stroke=wn?Ho:zo:wn||(Lt._fill=E.width==0?E._fill:E._stroke??E._fill,Lt.width=0),Lt.fill=wn?nn:zo,Lt})}function xb(e,t){let n=Pe(t?.alignGaps,0);return(o,s,r,a)=>Wo(
o,s,(i,c,f,p,h,m,b,y,v,x,E)=>{[r,a]=il(f,r,a);let k=i.pxRound,R=G=>k(m(G,p,x,y)),T=G=>k(b(G,h,E,v)),z,A,se;p.ori==0?(z=ml,se=ws,A=Ad):(z=pl,se=ys,A=Ld);let Z=p.dir*(p.ori==0?1:-1),ue=R(c[Z==1?r:a]),K=ue,
N=[],fe=[];for(let G=Z==1?r:a;G>=r&&G<=a;G+=Z)if(f[G]!=null){let Ke=c[G],Oe=R(Ke);N.push(K=Oe),fe.push(T(f[G]))}let V={stroke:e(N,fe,z,se,A,k),fill:null,clip:null,band:null,gaps:null,flags:bs},ne=V.stroke,
[Y,ke]=$i(o,s);if(i.fill!=null||Y!=0){let G=V.fill=new Path2D(ne),Wt=i.fillTo(o,s,i.min,i.max,Y),Ke=T(Wt);se(G,K,Ke),se(G,ue,Ke)}if(!i.spanGaps){let G=[];G.push(...gi(c,f,r,a,Z,R,n)),V.gaps=G=i.gaps(o,
s,r,a,G),V.clip=dl(G,p.ori,y,v,x,E)}return ke!=0&&(V.band=ke==2?[Jn(o,s,r,a,ne,-1),Jn(o,s,r,a,ne,1)]:Jn(o,s,r,a,ne,ke)),V})}function Sb(e){return xb(Tb,e)}function Tb(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),p=Array(a-1),h=Array(a-1);for(let m=0;m<a-1;m++)p[m]=t[m+1]-t[m],h[m]=e[m+1]-e[m],f[m]=p[m]/h[m];c[0]=
f[0];for(let m=1;m<a-1;m++)f[m]===0||f[m-1]===0||f[m-1]>0!=f[m]>0?c[m]=0:(c[m]=3*(h[m-1]+h[m])/((2*h[m]+h[m-1])/f[m-1]+(h[m]+2*h[m-1])/f[m]),isFinite(c[m])||(c[m]=0));c[a-1]=f[a-2];for(let m=0;m<a-1;m++)
s(i,e[m]+h[m]/3,t[m]+c[m]*h[m]/3,e[m+1]-h[m]/3,t[m+1]-c[m+1]*h[m]/3,e[m+1],t[m+1])}return i}var oi=new Set;function Xf(){for(let e of oi)e.syncRect(!0)}_s&&(Fo(lg,ps,Xf),Fo(ag,ps,Xf,!0),Fo(rl,ps,()=>{
Ot.pxRatio=Ne}));var Ob=Fd(),Mb=qd();function ed(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>si(r,a,t,n))}function Cb(e,t){return e.map((n,o)=>o==0?{}:pt({},
t,n))}function si(e,t,n,o){return pt({},t==0?n:o,e)}function Id(e,t,n){return t==null?$s:[t,n]}var Pb=Id;function Eb(e,t,n){return t==null?$s:ll(t,n,ci,!0)}function Wd(e,t,n,o){return t==null?$s:cl(t,
n,e.scales[o].log,!1)}var Nb=Wd;function Bd(e,t,n,o){return t==null?$s:ii(t,n,e.scales[o].log,!1)}var Rb=Bd;function Ab(e,t,n,o,s){let r=It(Nf(e),Nf(t)),a=t-e,i=bn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=
s&&r+(c<5?mo.get(c):0)<=17)return[c,f]}while(++i<n.length);return[0,0]}function td(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=bt((n=+s)*Ne))+"px"),[e,t,n]}function Lb(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=We(t[2]*Ne,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function Ot(e,t,n){let o={mode:Pe(e.mode,1)},s=o.mode;function r(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?1-_:_)}
function a(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?_:1-_)}function i(u,d,$,g){return d.ori==0?r(u,d,$,g):a(u,d,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=cn(H$);if(e.
id!=null&&(f.id=e.id),Xt(f,e.class),e.title){let u=cn(V$,f);u.textContent=e.title}let p=gn("canvas"),h=o.ctx=p.getContext("2d"),m=cn(U$,f);Fo("click",m,u=>{u.target===y&&(ze!=ns||Ze!=os)&&Ct.click(o,u)},
!0);let b=o.under=cn(J$,m);m.appendChild(p);let y=o.over=cn(G$,m);e=gs(e);let v=+Pe(e.pxAlign,1),x=Yf(v);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let E=e.ms||.001,k=o.series=s==1?ed(e.
series||[],zf,Qf,!1):Cb(e.series||[null],Gf),R=o.axes=ed(e.axes||[],jf,Uf,!0),T=o.scales={},z=o.bands=e.bands||[];z.forEach(u=>{u.fill=ve(u.fill||null),u.dir=Pe(u.dir,-1)});let A=s==2?k[1].facets[0].scale:
k[0].scale,se={axes:Np,series:Op},Z=(e.drawOrder||["axes","series"]).map(u=>se[u]);function ue(u){let d=u.distr==3?$=>Un($>0?$:u.clamp(o,$,u.min,u.max,u.key)):u.distr==4?$=>Va($,u.asinh):u.distr==100?
$=>u.fwd($):$=>$;return $=>{let g=d($),{_min:_,_max:w}=u,S=w-_;return(g-_)/S}}function K(u){let d=T[u];if(d==null){let $=(e.scales||ir)[u]||ir;if($.from!=null){K($.from);let g=pt({},T[$.from],$,{key:u});
g.valToPct=ue(g),T[u]=g}else{d=T[u]=pt({},u==A?Cd:gb,$),d.key=u;let g=d.time,_=d.range,w=fo(_);if((u!=A||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?Cf:{mode:1,hard:_[0],soft:_[0]},max:_[1]==
null?Cf:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&fl(_))){let S=_;_=(C,P,q)=>P==null?$s:ll(P,q,S)}d.range=ve(_||(g?Pb:u==A?d.distr==3?Nb:d.distr==4?Rb:Id:d.distr==3?Wd:d.distr==4?Bd:Eb)),d.auto=ve(w?!1:
d.auto),d.clamp=ve(d.clamp||$b),d._min=d._max=null,d.valToPct=ue(d)}}}K("x"),K("y"),s==1&&k.forEach(u=>{K(u.scale)}),R.forEach(u=>{K(u.scale)});for(let u in e.scales)K(u);let N=T[A],fe=N.distr,V,ne;N.
ori==0?(Xt(f,j$),V=r,ne=a):(Xt(f,z$),V=a,ne=r);let Y={};for(let u in T){let d=T[u];(d.min!=null||d.max!=null)&&(Y[u]={min:d.min,max:d.max},d.min=d.max=null)}let ke=e.tzDate||(u=>new Date(bt(u/E))),G=e.
fmtDate||di,Wt=E==1?jg(ke):Ug(ke),Ke=Wf(ke,If(E==1?Hg:Vg,G)),Oe=Hf(ke,Bf(Gg,G)),qe=[],$e=o.legend=pt({},Yg,e.legend),U=o.cursor=pt({},ob,{drag:{y:s==2}},e.cursor),ht=$e.show,At=U.show,Ye=$e.markers;$e.
idxs=qe,Ye.width=ve(Ye.width),Ye.dash=ve(Ye.dash),Ye.stroke=ve(Ye.stroke),Ye.fill=ve(Ye.fill);let Re,fn,Vt,ot=[],wn=[],Nn,nn=!1,Yn={};if($e.live){let u=k[1]?k[1].values:null;nn=u!=null,Nn=nn?u(o,1,0):
{_:0};for(let d in Nn)Yn[d]=li}if(ht)if(Re=gn("table",eg,f),Vt=gn("tbody",null,Re),$e.mount(o,Re),nn){fn=gn("thead",null,Re,Vt);let u=gn("tr",null,fn);gn("th",null,u);for(var Ho in Nn)gn("th",$f,u).textContent=
Ho}else Xt(Re,ng),$e.live&&Xt(Re,tg);let jo={show:!0},Ms={show:!1};function ur(u,d){if(d==0&&(nn||!$e.live||s==2))return $s;let $=[],g=gn("tr",og,Vt,Vt.childNodes[d]);Xt(g,u.class),u.show||Xt(g,Do);let _=gn(
"th",null,g);if(Ye.show){let C=cn(sg,_);if(d>0){let P=Ye.width(o,d);P&&(C.style.border=P+"px "+Ye.dash(o,d)+" "+Ye.stroke(o,d)),C.style.background=Ye.fill(o,d)}}let w=cn($f,_);u.label instanceof HTMLElement?
w.appendChild(u.label):w.textContent=u.label,d>0&&(Ye.show||(w.style.color=u.width>0?Ye.stroke(o,d):Ye.fill(o,d)),Lt("click",_,C=>{if(U._lock)return;_o(C);let P=k.indexOf(u);if((C.ctrlKey||C.metaKey)!=
$e.isolate){let q=k.some((F,H)=>H>0&&H!=P&&F.show);k.forEach((F,H)=>{H>0&&kn(H,q?H==P?jo:Ms:jo,!0,ft.setSeries)})}else kn(P,{show:!u.show},!0,ft.setSeries)},!1),Jo&&Lt(wf,_,C=>{U._lock||(_o(C),kn(k.indexOf(
u),rs,!0,ft.setSeries))},!1));for(var S in Nn){let C=gn("td",rg,g);C.textContent="--",$.push(C)}return[g,$]}let po=new Map;function Lt(u,d,$,g=!0){let _=po.get(d)||{},w=U.bind[u](o,d,$,g);w&&(Fo(u,d,_[u]=
w),po.set(d,_))}function zo(u,d,$){let g=po.get(d)||{};for(let _ in g)(u==null||_==u)&&(Za(_,d,g[_]),delete g[_]);u==null&&po.delete(d)}let Rn=0,ho=0,ie=0,W=0,Be=0,$t=0,Vo=Be,$o=$t,yn=ie,go=W,Ut=0,on=0,
Bt=0,dn=0;o.bbox={};let Sl=!1,fr=!1,Uo=!1,bo=!1,dr=!1,sn=!1;function Tl(u,d,$){($||u!=o.width||d!=o.height)&&Ai(u,d),Zo(!1),Uo=!0,fr=!0,Xo()}function Ai(u,d){o.width=Rn=ie=u,o.height=ho=W=d,Be=$t=0,wp(),
yp();let $=o.bbox;Ut=$.left=Lo(Be*Ne,.5),on=$.top=Lo($t*Ne,.5),Bt=$.width=Lo(ie*Ne,.5),dn=$.height=Lo(W*Ne,.5)}let gp=3;function bp(){let u=!1,d=0;for(;!u;){d++;let $=Pp(d),g=Ep(d);u=d==gp||$&&g,u||(Ai(
o.width,o.height),fr=!0)}}function _p({width:u,height:d}){Tl(u,d)}o.setSize=_p;function wp(){let u=!1,d=!1,$=!1,g=!1;R.forEach((_,w)=>{if(_.show&&_._show){let{side:S,_size:C}=_,P=S%2,q=_.label!=null?_.
labelSize:0,F=C+q;F>0&&(P?(ie-=F,S==3?(Be+=F,g=!0):$=!0):(W-=F,S==0?($t+=F,u=!0):d=!0))}}),wo[0]=u,wo[1]=$,wo[2]=d,wo[3]=g,ie-=Zn[1]+Zn[3],Be+=Zn[3],W-=Zn[2]+Zn[0],$t+=Zn[0]}function yp(){let u=Be+ie,
d=$t+W,$=Be,g=$t;function _(w,S){switch(w){case 1:return u+=S,u-S;case 2:return d+=S,d-S;case 3:return $-=S,$+S;case 0:return g-=S,g+S}}R.forEach((w,S)=>{if(w.show&&w._show){let C=w.side;w._pos=_(C,w.
_size),w.label!=null&&(w._lpos=_(C,w.labelSize))}})}if(U.dataIdx==null){let u=U.hover,d=u.skip=new Set(u.skip??[]);d.add(void 0);let $=u.prox=ve(u.prox),g=u.bias??=0;U.dataIdx=(_,w,S,C)=>{if(w==0)return S;
let P=S,q=$(_,w,S,C)??Ie,F=q>=0&&q<Ie,H=N.ori==0?ie:W,oe=U.left,Ee=t[0],Me=t[w];if(d.has(Me[S])){P=null;let be=null,X=null,J;if(g==0||g==-1)for(J=S;be==null&&J-- >0;)d.has(Me[J])||(be=J);if(g==0||g==1)
for(J=S;X==null&&J++<Me.length;)d.has(Me[J])||(X=J);if(be!=null||X!=null)if(F){let Ue=be==null?-1/0:V(Ee[be],N,H,0),it=X==null?1/0:V(Ee[X],N,H,0),St=oe-Ue,De=it-oe;St<=De?St<=q&&(P=be):De<=q&&(P=X)}else
P=X==null?be:be==null?X:S-be<=X-S?be:X}else F&&_t(oe-V(Ee[S],N,H,0))>q&&(P=null);return P}}let _o=u=>{U.event=u};U.idxs=qe,U._lock=!1;let Pt=U.points;Pt.show=ve(Pt.show),Pt.size=ve(Pt.size),Pt.stroke=
ve(Pt.stroke),Pt.width=ve(Pt.width),Pt.fill=ve(Pt.fill);let vn=o.focus=pt({},e.focus||{alpha:.3},U.focus),Jo=vn.prox>=0,Go=Jo&&Pt.one,rn=[],Qo=[],Ko=[];function Li(u,d){let $=Pt.show(o,d);if($ instanceof
HTMLElement)return Xt($,X$),Xt($,u.class),Pn($,-10,-10,ie,W),y.insertBefore($,rn[d]),$}function qi(u,d){if(s==1||d>0){let $=s==1&&T[u.scale].time,g=u.value;u.value=$?Lf(g)?Hf(ke,Bf(g,G)):g||Oe:g||mb,u.
label=u.label||($?rb:sb)}if(Go||d>0){u.width=u.width==null?1:u.width,u.paths=u.paths||Ob||gg,u.fillTo=ve(u.fillTo||bb),u.pxAlign=+Pe(u.pxAlign,v),u.pxRound=Yf(u.pxAlign),u.stroke=ve(u.stroke||null),u.
fill=ve(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let $=pb(It(1,u.width),1),g=u.points=pt({},{size:$,width:It(1,$*.2),stroke:u.stroke,space:$*2,paths:Mb,_stroke:null,_fill:null},u.points);
g.show=ve(g.show),g.filter=ve(g.filter),g.fill=ve(g.fill),g.stroke=ve(g.stroke),g.paths=ve(g.paths),g.pxAlign=u.pxAlign}if(ht){let $=ur(u,d);ot.splice(d,0,$[0]),wn.splice(d,0,$[1]),$e.values.push(null)}
if(At){qe.splice(d,0,null);let $=null;Go?d==0&&($=Li(u,d)):d>0&&($=Li(u,d)),rn.splice(d,0,$),Qo.splice(d,0,0),Ko.splice(d,0,0)}xt("addSeries",d)}function vp(u,d){d=d??k.length,u=s==1?si(u,d,zf,Qf):si(
u,d,{},Gf),k.splice(d,0,u),qi(k[d],d)}o.addSeries=vp;function kp(u){if(k.splice(u,1),ht){$e.values.splice(u,1),wn.splice(u,1);let d=ot.splice(u,1)[0];zo(null,d.firstChild),d.remove()}At&&(qe.splice(u,
1),rn.splice(u,1)[0].remove(),Qo.splice(u,1),Ko.splice(u,1)),xt("delSeries",u)}o.delSeries=kp;let wo=[!1,!1,!1,!1];function xp(u,d){if(u._show=u.show,u.show){let $=u.side%2,g=T[u.scale];g==null&&(u.scale=
$?k[1].scale:A,g=T[u.scale]);let _=g.time;u.size=ve(u.size),u.space=ve(u.space),u.rotate=ve(u.rotate),fo(u.incrs)&&u.incrs.forEach(S=>{!mo.has(S)&&mo.set(S,ud(S))}),u.incrs=ve(u.incrs||(g.distr==2?Ig:
_?E==1?Bg:zg:qo)),u.splits=ve(u.splits||(_&&g.distr==1?Wt:g.distr==3?ei:g.distr==4?ib:ab)),u.stroke=ve(u.stroke),u.grid.stroke=ve(u.grid.stroke),u.ticks.stroke=ve(u.ticks.stroke),u.border.stroke=ve(u.
border.stroke);let w=u.values;u.values=fo(w)&&!fo(w[0])?ve(w):_?fo(w)?Wf(ke,If(w,G)):Lf(w)?Jg(ke,w):w||Ke:w||lb,u.filter=ve(u.filter||(g.distr>=3&&g.log==10?fb:g.distr==3&&g.log==2?db:id)),u.font=td(u.
font),u.labelFont=td(u.labelFont),u._size=u.size(o,null,d,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(wo[d]=!0,u._el=cn(Q$,m))}}function Cs(u,d,$,g){let[_,w,S,C]=$,P=d%
2,q=0;return P==0&&(C||w)&&(q=d==0&&!_||d==2&&!S?bt(jf.size/3):0),P==1&&(_||S)&&(q=d==1&&!w||d==3&&!C?bt(Uf.size/2):0),q}let Di=o.padding=(e.padding||[Cs,Cs,Cs,Cs]).map(u=>ve(Pe(u,Cs))),Zn=o._padding=
Di.map((u,d)=>u(o,d,wo,0)),Mt,wt=null,yt=null,mr=s==1?k[0].idxs:null,mn=null,Ps=!1;function Fi(u,d){if(t=u??[],o.data=o._data=t,s==2){Mt=0;for(let $=1;$<k.length;$++)Mt+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),mn=t[0],Mt=mn.length;let $=t;if(fe==2){$=t.slice();let g=$[0]=Array(Mt);for(let _=0;_<Mt;_++)g[_]=_}o._data=t=$}if(Zo(!0),xt("setData"),fe==2&&(Uo=!0),d!==!1){let $=N;$.auto(
o,Ps)?Ol():eo(A,$.min,$.max),bo=bo||U.left>=0,sn=!0,Xo()}}o.setData=Fi;function Ol(){Ps=!0;let u,d;s==1&&(Mt>0?(wt=mr[0]=0,yt=mr[1]=Mt-1,u=t[0][wt],d=t[0][yt],fe==2?(u=wt,d=yt):u==d&&(fe==3?[u,d]=cl(u,
u,N.log,!1):fe==4?[u,d]=ii(u,u,N.log,!1):N.time?d=u+bt(86400/E):[u,d]=ll(u,d,ci,!0))):(wt=mr[0]=u=null,yt=mr[1]=d=null)),eo(A,u,d)}let pr,Yo,Ml,Cl,Pl,El,Nl,Rl,Al,Ht;function Ii(u,d,$,g,_,w){u??=bf,$??=
fi,g??="butt",_??=bf,w??="round",u!=pr&&(h.strokeStyle=pr=u),_!=Yo&&(h.fillStyle=Yo=_),d!=Ml&&(h.lineWidth=Ml=d),w!=Pl&&(h.lineJoin=Pl=w),g!=El&&(h.lineCap=El=g),$!=Cl&&h.setLineDash(Cl=$)}function Wi(u,d,$,g){
d!=Yo&&(h.fillStyle=Yo=d),u!=Nl&&(h.font=Nl=u),$!=Rl&&(h.textAlign=Rl=$),g!=Al&&(h.textBaseline=Al=g)}function Ll(u,d,$,g,_=0){if(g.length>0&&u.auto(o,Ps)&&(d==null||d.min==null)){let w=Pe(wt,0),S=Pe(
yt,g.length-1),C=$.min==null?fg(g,w,S,_,u.distr==3):[$.min,$.max];u.min=_n(u.min,$.min=C[0]),u.max=It(u.max,$.max=C[1])}}let Bi={min:null,max:null};function Sp(){for(let g in T){let _=T[g];Y[g]==null&&
(_.min==null||Y[A]!=null&&_.auto(o,Ps))&&(Y[g]=Bi)}for(let g in T){let _=T[g];Y[g]==null&&_.from!=null&&Y[_.from]!=null&&(Y[g]=Bi)}Y[A]!=null&&Zo(!0);let u={};for(let g in Y){let _=Y[g];if(_!=null){let w=u[g]=
gs(T[g],wg);if(_.min!=null)pt(w,_);else if(g!=A||s==2)if(Mt==0&&w.from==null){let S=w.range(o,null,null,g);w.min=S[0],w.max=S[1]}else w.min=Ie,w.max=-Ie}}if(Mt>0){k.forEach((g,_)=>{if(s==1){let w=g.scale,
S=Y[w];if(S==null)return;let C=u[w];if(_==0){let P=C.range(o,C.min,C.max,w);C.min=P[0],C.max=P[1],wt=bn(C.min,t[0]),yt=bn(C.max,t[0]),yt-wt>1&&(t[0][wt]<C.min&&wt++,t[0][yt]>C.max&&yt--),g.min=mn[wt],
g.max=mn[yt]}else g.show&&g.auto&&Ll(C,S,g,t[_],g.sorted);g.idxs[0]=wt,g.idxs[1]=yt}else if(_>0&&g.show&&g.auto){let[w,S]=g.facets,C=w.scale,P=S.scale,[q,F]=t[_],H=u[C],oe=u[P];H!=null&&Ll(H,Y[C],w,q,
w.sorted),oe!=null&&Ll(oe,Y[P],S,F,S.sorted),g.min=S.min,g.max=S.max}});for(let g in u){let _=u[g],w=Y[g];if(_.from==null&&(w==null||w.min==null)){let S=_.range(o,_.min==Ie?null:_.min,_.max==-Ie?null:
_.max,g);_.min=S[0],_.max=S[1]}}}for(let g in u){let _=u[g];if(_.from!=null){let w=u[_.from];if(w.min==null)_.min=_.max=null;else{let S=_.range(o,w.min,w.max,g);_.min=S[0],_.max=S[1]}}}let d={},$=!1;for(let g in u){
let _=u[g],w=T[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let S=w.distr;w._min=S==3?Un(w.min):S==4?Va(w.min,w.asinh):S==100?w.fwd(w.min):w.min,w._max=S==3?Un(w.max):S==4?Va(w.max,w.asinh):
S==100?w.fwd(w.max):w.max,d[g]=$=!0}}if($){k.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)Uo=!0,xt("setScale",g);At&&U.left>=0&&(bo=sn=!0)}for(let g in Y)
Y[g]=null}function Tp(u){let d=Xa(wt-1,0,Mt-1),$=Xa(yt+1,0,Mt-1);for(;u[d]==null&&d>0;)d--;for(;u[$]==null&&$<Mt-1;)$++;return[d,$]}function Op(){if(Mt>0){let u=k.some(d=>d._focus)&&Ht!=vn.alpha;u&&(h.
globalAlpha=Ht=vn.alpha),k.forEach((d,$)=>{if($>0&&d.show&&(Hi($,!1),Hi($,!0),d._paths==null)){let g=Ht;Ht!=d.alpha&&(h.globalAlpha=Ht=d.alpha);let _=s==2?[0,t[$][0].length-1]:Tp(t[$]);d._paths=d.paths(
o,$,_[0],_[1]),Ht!=g&&(h.globalAlpha=Ht=g)}}),k.forEach((d,$)=>{if($>0&&d.show){let g=Ht;Ht!=d.alpha&&(h.globalAlpha=Ht=d.alpha),d._paths!=null&&ji($,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,$,wt,yt,_),S=d.points.filter(o,$,w,_);(w||S)&&(d.points._paths=d.points.paths(o,$,wt,yt,S),ji($,!0))}Ht!=g&&(h.globalAlpha=Ht=g),xt("drawSeries",$)}}),u&&(h.globalAlpha=Ht=1)}}function Hi(u,d){
let $=d?k[u].points:k[u];$._stroke=$.stroke(o,u),$._fill=$.fill(o,u)}function ji(u,d){let $=d?k[u].points:k[u],{stroke:g,fill:_,clip:w,flags:S,_stroke:C=$._stroke,_fill:P=$._fill,_width:q=$.width}=$._paths;
q=We(q*Ne,3);let F=null,H=q%2/2;d&&P==null&&(P=q>0?"#fff":C);let oe=$.pxAlign==1&&H>0;if(oe&&h.translate(H,H),!d){let Ee=Ut-q/2,Me=on-q/2,be=Bt+q,X=dn+q;F=new Path2D,F.rect(Ee,Me,be,X)}d?ql(C,q,$.dash,
$.cap,P,g,_,S,w):Mp(u,C,q,$.dash,$.cap,P,g,_,S,F,w),oe&&h.translate(-H,-H)}function Mp(u,d,$,g,_,w,S,C,P,q,F){let H=!1;P!=0&&z.forEach((oe,Ee)=>{if(oe.series[0]==u){let Me=k[oe.series[1]],be=t[oe.series[1]],
X=(Me._paths||ir).band;fo(X)&&(X=oe.dir==1?X[0]:X[1]);let J,Ue=null;Me.show&&X&&mg(be,wt,yt)?(Ue=oe.fill(o,Ee)||w,J=Me._paths.clip):X=null,ql(d,$,g,_,Ue,S,C,P,q,F,J,X),H=!0}}),H||ql(d,$,g,_,w,S,C,P,q,
F)}let zi=bs|ni;function ql(u,d,$,g,_,w,S,C,P,q,F,H){Ii(u,d,$,g,_),(P||q||H)&&(h.save(),P&&h.clip(P),q&&h.clip(q)),H?(C&zi)==zi?(h.clip(H),F&&h.clip(F),$r(_,S),hr(u,w,d)):C&ni?($r(_,S),h.clip(H),hr(u,
w,d)):C&bs&&(h.save(),h.clip(H),F&&h.clip(F),$r(_,S),h.restore(),hr(u,w,d)):($r(_,S),hr(u,w,d)),(P||q||H)&&h.restore()}function hr(u,d,$){$>0&&(d instanceof Map?d.forEach((g,_)=>{h.strokeStyle=pr=_,h.
stroke(g)}):d!=null&&u&&h.stroke(d))}function $r(u,d){d instanceof Map?d.forEach(($,g)=>{h.fillStyle=Yo=g,h.fill($)}):d!=null&&u&&h.fill(d)}function Cp(u,d,$,g){let _=R[u],w;if(g<=0)w=[0,0];else{let S=_.
_space=_.space(o,u,d,$,g),C=_._incrs=_.incrs(o,u,d,$,g,S);w=Ab(d,$,C,g,S)}return _._found=w}function Dl(u,d,$,g,_,w,S,C,P,q){let F=S%2/2;v==1&&h.translate(F,F),Ii(C,S,P,q,C),h.beginPath();let H,oe,Ee,
Me,be=_+(g==0||g==3?-w:w);$==0?(oe=_,Me=be):(H=_,Ee=be);for(let X=0;X<u.length;X++)d[X]!=null&&($==0?H=Ee=u[X]:oe=Me=u[X],h.moveTo(H,oe),h.lineTo(Ee,Me));h.stroke(),v==1&&h.translate(-F,-F)}function Pp(u){
let d=!0;return R.forEach(($,g)=>{if(!$.show)return;let _=T[$.scale];if(_.min==null){$._show&&(d=!1,$._show=!1,Zo(!1));return}else $._show||(d=!1,$._show=!0,Zo(!1));let w=$.side,S=w%2,{min:C,max:P}=_,
[q,F]=Cp(g,C,P,S==0?ie:W);if(F==0)return;let H=_.distr==2,oe=$._splits=$.splits(o,g,C,P,q,F,H),Ee=_.distr==2?oe.map(J=>mn[J]):oe,Me=_.distr==2?mn[oe[1]]-mn[oe[0]]:q,be=$._values=$.values(o,$.filter(o,
Ee,g,F,Me),g,F,Me);$._rotate=w==2?$.rotate(o,be,g,F):0;let X=$._size;$._size=un($.size(o,be,g,u)),X!=null&&$._size!=X&&(d=!1)}),d}function Ep(u){let d=!0;return Di.forEach(($,g)=>{let _=$(o,g,wo,u);_!=
Zn[g]&&(d=!1),Zn[g]=_}),d}function Np(){for(let u=0;u<R.length;u++){let d=R[u];if(!d.show||!d._show)continue;let $=d.side,g=$%2,_,w,S=d.stroke(o,u),C=$==0||$==3?-1:1,[P,q]=d._found;if(d.label!=null){let Dt=d.
labelGap*C,Qt=bt((d._lpos+Dt)*Ne);Wi(d.labelFont[0],S,"center",$==2?"top":gf),h.save(),g==1?(_=w=0,h.translate(Qt,bt(on+dn/2)),h.rotate(($==3?-sl:sl)/2)):(_=bt(Ut+Bt/2),w=Qt);let ko=ld(d.label)?d.label(
o,u,P,q):d.label;h.fillText(ko,_,w),h.restore()}if(q==0)continue;let F=T[d.scale],H=g==0?Bt:dn,oe=g==0?Ut:on,Ee=d._splits,Me=F.distr==2?Ee.map(Dt=>mn[Dt]):Ee,be=F.distr==2?mn[Ee[1]]-mn[Ee[0]]:P,X=d.ticks,
J=d.border,Ue=X.show?X.size:0,it=bt(Ue*Ne),St=bt((d.alignTo==2?d._size-Ue-d.gap:d.gap)*Ne),De=d._rotate*-sl/180,ct=x(d._pos*Ne),Jt=(it+St)*C,qt=ct+Jt;w=g==0?qt:0,_=g==1?qt:0;let ln=d.font[0],pn=d.align==
1?ds:d.align==2?Ha:De>0?ds:De<0?Ha:g==0?"center":$==3?Ha:ds,Sn=De||g==1?"middle":$==2?"top":gf;Wi(ln,S,pn,Sn);let Gt=d.font[1]*d.lineGap,an=Ee.map(Dt=>x(i(Dt,F,H,oe))),hn=d._values;for(let Dt=0;Dt<hn.
length;Dt++){let Qt=hn[Dt];if(Qt!=null){g==0?_=an[Dt]:w=an[Dt],Qt=""+Qt;let ko=Qt.indexOf(`
`)==-1?[Qt]:Qt.split(/\n/gm);for(let Ft=0;Ft<ko.length;Ft++){let cc=ko[Ft];De?(h.save(),h.translate(_,w+Ft*Gt),h.rotate(De),h.fillText(cc,0,0),h.restore()):h.fillText(cc,_,w+Ft*Gt)}}}X.show&&Dl(an,X.filter(
o,Me,u,q,be),g,$,ct,it,We(X.width*Ne,3),X.stroke(o,u),X.dash,X.cap);let Tn=d.grid;Tn.show&&Dl(an,Tn.filter(o,Me,u,q,be),g,g==0?2:1,g==0?on:Ut,g==0?dn:Bt,We(Tn.width*Ne,3),Tn.stroke(o,u),Tn.dash,Tn.cap),
J.show&&Dl([ct],[1],g==0?1:0,g==0?1:2,g==1?on:Ut,g==1?dn:Bt,We(J.width*Ne,3),J.stroke(o,u),J.dash,J.cap)}xt("drawAxes")}function Zo(u){k.forEach((d,$)=>{$>0&&(d._paths=null,u&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let gr=!1,Fl=!1,Es=[];function Rp(){Fl=!1;for(let u=0;u<Es.length;u++)xt(...Es[u]);Es.length=0}function Xo(){gr||(Og(Vi),gr=!0)}function Ap(u,d=!1){
gr=!0,Fl=d,u(o),Vi(),d&&Es.length>0&&queueMicrotask(Rp)}o.batch=Ap;function Vi(){if(Sl&&(Sp(),Sl=!1),Uo&&(bp(),Uo=!1),fr){if(Qe(b,ds,Be),Qe(b,"top",$t),Qe(b,sr,ie),Qe(b,rr,W),Qe(y,ds,Be),Qe(y,"top",$t),
Qe(y,sr,ie),Qe(y,rr,W),Qe(m,sr,Rn),Qe(m,rr,ho),p.width=bt(Rn*Ne),p.height=bt(ho*Ne),R.forEach(({_el:u,_show:d,_size:$,_pos:g,side:_})=>{if(u!=null)if(d){let w=_===3||_===0?$:0,S=_%2==1;Qe(u,S?"left":"\
top",g-w),Qe(u,S?"width":"height",$),Qe(u,S?"top":"left",S?$t:Be),Qe(u,S?"height":"width",S?W:ie),Ya(u,Do)}else Xt(u,Do)}),pr=Yo=Ml=Pl=El=Nl=Rl=Al=Cl=null,Ht=1,As(!0),Be!=Vo||$t!=$o||ie!=yn||W!=go){Zo(
!1);let u=ie/yn,d=W/go;if(At&&!bo&&U.left>=0){U.left*=u,U.top*=d,es&&Pn(es,bt(U.left),0,ie,W),ts&&Pn(ts,0,bt(U.top),ie,W);for(let $=0;$<rn.length;$++){let g=rn[$];g!=null&&(Qo[$]*=u,Ko[$]*=d,Pn(g,un(Qo[$]),
un(Ko[$]),ie,W))}}if(Ve.show&&!dr&&Ve.left>=0&&Ve.width>0){Ve.left*=u,Ve.width*=u,Ve.top*=d,Ve.height*=d;for(let $ in zl)Qe(ss,$,Ve[$])}Vo=Be,$o=$t,yn=ie,go=W}xt("setSize"),fr=!1}Rn>0&&ho>0&&(h.clearRect(
0,0,p.width,p.height),xt("drawClear"),Z.forEach(u=>u()),xt("draw")),Ve.show&&dr&&(br(Ve),dr=!1),At&&bo&&(vo(null,!0,!1),bo=!1),$e.show&&$e.live&&sn&&(Hl(),sn=!1),c||(c=!0,o.status=1,xt("ready")),Ps=!1,
gr=!1}o.redraw=(u,d)=>{Uo=d||!1,u!==!1?eo(A,N.min,N.max):Xo()};function Il(u,d){let $=T[u];if($.from==null){if(Mt==0){let g=$.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(Mt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;u==A&&$.distr==2&&Mt>0&&(d.min=bn(d.min,t[0]),d.max=bn(d.max,t[0]),d.min==d.max&&d.max++),Y[u]=d,Sl=!0,Xo()}}o.setScale=Il;
let Wl,Bl,es,ts,Ui,Ji,ns,os,Gi,Qi,ze,Ze,Xn=!1,Ct=U.drag,vt=Ct.x,kt=Ct.y;At&&(U.x&&(Wl=cn(Y$,y)),U.y&&(Bl=cn(Z$,y)),N.ori==0?(es=Wl,ts=Bl):(es=Bl,ts=Wl),ze=U.left,Ze=U.top);let Ve=o.select=pt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),ss=Ve.show?cn(K$,Ve.over?y:b):null;function br(u,d){if(Ve.show){for(let $ in u)Ve[$]=u[$],$ in zl&&Qe(ss,$,u[$]);d!==!1&&xt("setSelect")}}o.setSelect=br;
function Lp(u){if(k[u].show)ht&&Ya(ot[u],Do);else if(ht&&Xt(ot[u],Do),At){let $=Go?rn[0]:rn[u];$!=null&&Pn($,-10,-10,ie,W)}}function eo(u,d,$){Il(u,{min:d,max:$})}function kn(u,d,$,g){d.focus!=null&&Wp(
u),d.show!=null&&k.forEach((_,w)=>{w>0&&(u==w||u==null)&&(_.show=d.show,Lp(w),s==2?(eo(_.facets[0].scale,null,null),eo(_.facets[1].scale,null,null)):eo(_.scale,null,null),Xo())}),$!==!1&&xt("setSeries",
u,d),g&&Ls("setSeries",o,u,d)}o.setSeries=kn;function qp(u,d){pt(z[u],d)}function Dp(u,d){u.fill=ve(u.fill||null),u.dir=Pe(u.dir,-1),d=d??z.length,z.splice(d,0,u)}function Fp(u){u==null?z.length=0:z.splice(
u,1)}o.addBand=Dp,o.setBand=qp,o.delBand=Fp;function Ip(u,d){k[u].alpha=d,At&&rn[u]!=null&&(rn[u].style.opacity=d),ht&&ot[u]&&(ot[u].style.opacity=d)}let An,to,yo,rs={focus:!0};function Wp(u){if(u!=yo){
let d=u==null,$=vn.alpha!=1;k.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==u;g._focus=d?null:w,$&&Ip(_,w?1:vn.alpha)}}),yo=u,$&&Xo()}}ht&&Jo&&Lt(yf,Re,u=>{U._lock||(_o(u),yo!=null&&kn(null,rs,!0,ft.
setSeries))});function xn(u,d,$){let g=T[d];$&&(u=u/Ne-(g.ori==1?$t:Be));let _=ie;g.ori==1&&(_=W,u=_-u),g.dir==-1&&(u=_-u);let w=g._min,S=g._max,C=u/_,P=w+(S-w)*C,q=g.distr;return q==3?hs(10,P):q==4?hg(
P,g.asinh):q==100?g.bwd(P):P}function Bp(u,d){let $=xn(u,A,d);return bn($,t[0],wt,yt)}o.valToIdx=u=>bn(u,t[0]),o.posToIdx=Bp,o.posToVal=xn,o.valToPos=(u,d,$)=>T[d].ori==0?r(u,T[d],$?Bt:ie,$?Ut:0):a(u,
T[d],$?dn:W,$?on:0),o.setCursor=(u,d,$)=>{ze=u.left,Ze=u.top,vo(null,d,$)};function Ki(u,d){Qe(ss,ds,Ve.left=u),Qe(ss,sr,Ve.width=d)}function Yi(u,d){Qe(ss,"top",Ve.top=u),Qe(ss,rr,Ve.height=d)}let Ns=N.
ori==0?Ki:Yi,Rs=N.ori==1?Ki:Yi;function Hp(){if(ht&&$e.live)for(let u=s==2?1:0;u<k.length;u++){if(u==0&&nn)continue;let d=$e.values[u],$=0;for(let g in d)wn[u][$++].firstChild.nodeValue=d[g]}}function Hl(u,d){
if(u!=null&&(u.idxs?u.idxs.forEach(($,g)=>{qe[g]=$}):_g(u.idx)||qe.fill(u.idx),$e.idx=qe[0]),ht&&$e.live){for(let $=0;$<k.length;$++)($>0||s==1&&!nn)&&jp($,qe[$]);Hp()}sn=!1,d!==!1&&xt("setLegend")}o.
setLegend=Hl;function jp(u,d){let $=k[u],g=u==0&&fe==2?mn:t[u],_;nn?_=$.values(o,u,d)??Yn:(_=$.value(o,d==null?null:g[d],u,d),_=_==null?Yn:{_}),$e.values[u]=_}function vo(u,d,$){Gi=ze,Qi=Ze,[ze,Ze]=U.
move(o,ze,Ze),U.left=ze,U.top=Ze,At&&(es&&Pn(es,bt(ze),0,ie,W),ts&&Pn(ts,0,bt(Ze),ie,W));let g,_=wt>yt;An=Ie,to=null;let w=N.ori==0?ie:W,S=N.ori==1?ie:W;if(ze<0||Mt==0||_){g=U.idx=null;for(let C=0;C<k.
length;C++){let P=rn[C];P!=null&&Pn(P,-10,-10,ie,W)}Jo&&kn(null,rs,!0,u==null&&ft.setSeries),$e.live&&(qe.fill(g),sn=!0)}else{let C,P,q;s==1&&(C=N.ori==0?ze:Ze,P=xn(C,A),g=U.idx=bn(P,t[0],wt,yt),q=V(t[0][g],
N,w,0));let F=-10,H=-10,oe=0,Ee=0,Me=!0,be="",X="";for(let J=s==2?1:0;J<k.length;J++){let Ue=k[J],it=qe[J],St=it==null?null:s==1?t[J][it]:t[J][1][it],De=U.dataIdx(o,J,g,P),ct=De==null?null:s==1?t[J][De]:
t[J][1][De];if(sn=sn||ct!=St||De!=it,qe[J]=De,J>0&&Ue.show){let Jt=De==null?-10:De==g?q:V(s==1?t[0][De]:t[J][0][De],N,w,0),qt=ct==null?-10:ne(ct,s==1?T[Ue.scale]:T[Ue.facets[1].scale],S,0);if(Jo&&ct!=
null){let ln=N.ori==1?ze:Ze,pn=_t(vn.dist(o,J,De,qt,ln));if(pn<An){let Sn=vn.bias;if(Sn!=0){let Gt=xn(ln,Ue.scale),an=ct>=0?1:-1,hn=Gt>=0?1:-1;hn==an&&(hn==1?Sn==1?ct>=Gt:ct<=Gt:Sn==1?ct<=Gt:ct>=Gt)&&
(An=pn,to=J)}else An=pn,to=J}}if(sn||Go){let ln,pn;N.ori==0?(ln=Jt,pn=qt):(ln=qt,pn=Jt);let Sn,Gt,an,hn,Tn,Dt,Qt=!0,ko=Pt.bbox;if(ko!=null){Qt=!1;let Ft=ko(o,J);an=Ft.left,hn=Ft.top,Sn=Ft.width,Gt=Ft.
height}else an=ln,hn=pn,Sn=Gt=Pt.size(o,J);if(Dt=Pt.fill(o,J),Tn=Pt.stroke(o,J),Go)J==to&&An<=vn.prox&&(F=an,H=hn,oe=Sn,Ee=Gt,Me=Qt,be=Dt,X=Tn);else{let Ft=rn[J];Ft!=null&&(Qo[J]=an,Ko[J]=hn,Mf(Ft,Sn,
Gt,Qt),Tf(Ft,Dt,Tn),Pn(Ft,un(an),un(hn),ie,W))}}}}if(Go){let J=vn.prox,Ue=yo==null?An<=J:An>J||to!=yo;if(sn||Ue){let it=rn[0];it!=null&&(Qo[0]=F,Ko[0]=H,Mf(it,oe,Ee,Me),Tf(it,be,X),Pn(it,un(F),un(H),ie,
W))}}}if(Ve.show&&Xn)if(u!=null){let[C,P]=ft.scales,[q,F]=ft.match,[H,oe]=u.cursor.sync.scales,Ee=u.cursor.drag;if(vt=Ee._x,kt=Ee._y,vt||kt){let{left:Me,top:be,width:X,height:J}=u.select,Ue=u.scales[H].
ori,it=u.posToVal,St,De,ct,Jt,qt,ln=C!=null&&q(C,H),pn=P!=null&&F(P,oe);ln&&vt?(Ue==0?(St=Me,De=X):(St=be,De=J),ct=T[C],Jt=V(it(St,H),ct,w,0),qt=V(it(St+De,H),ct,w,0),Ns(_n(Jt,qt),_t(qt-Jt))):Ns(0,w),
pn&&kt?(Ue==1?(St=Me,De=X):(St=be,De=J),ct=T[P],Jt=ne(it(St,oe),ct,S,0),qt=ne(it(St+De,oe),ct,S,0),Rs(_n(Jt,qt),_t(qt-Jt))):Rs(0,S)}else Vl()}else{let C=_t(Gi-Ui),P=_t(Qi-Ji);if(N.ori==1){let oe=C;C=P,
P=oe}vt=Ct.x&&C>=Ct.dist,kt=Ct.y&&P>=Ct.dist;let q=Ct.uni;q!=null?vt&&kt&&(vt=C>=q,kt=P>=q,!vt&&!kt&&(P>C?kt=!0:vt=!0)):Ct.x&&Ct.y&&(vt||kt)&&(vt=kt=!0);let F,H;vt&&(N.ori==0?(F=ns,H=ze):(F=os,H=Ze),Ns(
_n(F,H),_t(H-F)),kt||Rs(0,S)),kt&&(N.ori==1?(F=ns,H=ze):(F=os,H=Ze),Rs(_n(F,H),_t(H-F)),vt||Ns(0,w)),!vt&&!kt&&(Ns(0,0),Rs(0,0))}if(Ct._x=vt,Ct._y=kt,u==null){if($){if(ic!=null){let[C,P]=ft.scales;ft.
values[0]=C!=null?xn(N.ori==0?ze:Ze,C):null,ft.values[1]=P!=null?xn(N.ori==1?ze:Ze,P):null}Ls(ja,o,ze,Ze,ie,W,g)}if(Jo){let C=$&&ft.setSeries,P=vn.prox;yo==null?An<=P&&kn(to,rs,!0,C):An>P?kn(null,rs,!0,
C):to!=yo&&kn(to,rs,!0,C)}}sn&&($e.idx=g,Hl()),d!==!1&&xt("setCursor")}let no=null;Object.defineProperty(o,"rect",{get(){return no==null&&As(!1),no}});function As(u=!1){u?no=null:(no=y.getBoundingClientRect(),
xt("syncRect",no))}function Zi(u,d,$,g,_,w,S){U._lock||Xn&&u!=null&&u.movementX==0&&u.movementY==0||(jl(u,d,$,g,_,w,S,!1,u!=null),u!=null?vo(null,!0,!0):vo(d,!0,!1))}function jl(u,d,$,g,_,w,S,C,P){if(no==
null&&As(!1),_o(u),u!=null)$=u.clientX-no.left,g=u.clientY-no.top;else{if($<0||g<0){ze=-10,Ze=-10;return}let[q,F]=ft.scales,H=d.cursor.sync,[oe,Ee]=H.values,[Me,be]=H.scales,[X,J]=ft.match,Ue=d.axes[0].
side%2==1,it=N.ori==0?ie:W,St=N.ori==1?ie:W,De=Ue?w:_,ct=Ue?_:w,Jt=Ue?g:$,qt=Ue?$:g;if(Me!=null?$=X(q,Me)?i(oe,T[q],it,0):-10:$=it*(Jt/De),be!=null?g=J(F,be)?i(Ee,T[F],St,0):-10:g=St*(qt/ct),N.ori==1){
let ln=$;$=g,g=ln}}P&&(d==null||d.cursor.event.type==ja)&&(($<=1||$>=ie-1)&&($=Lo($,ie)),(g<=1||g>=W-1)&&(g=Lo(g,W))),C?(Ui=$,Ji=g,[ns,os]=U.move(o,$,g)):(ze=$,Ze=g)}let zl={width:0,height:0,left:0,top:0};
function Vl(){br(zl,!1)}let Xi,ec,tc,nc;function oc(u,d,$,g,_,w,S){Xn=!0,vt=kt=Ct._x=Ct._y=!1,jl(u,d,$,g,_,w,S,!0,!1),u!=null&&(Lt(za,Qa,sc,!1),Ls(_f,o,ns,os,ie,W,null));let{left:C,top:P,width:q,height:F}=Ve;
Xi=C,ec=P,tc=q,nc=F}function sc(u,d,$,g,_,w,S){Xn=Ct._x=Ct._y=!1,jl(u,d,$,g,_,w,S,!1,!0);let{left:C,top:P,width:q,height:F}=Ve,H=q>0||F>0,oe=Xi!=C||ec!=P||tc!=q||nc!=F;if(H&&oe&&br(Ve),Ct.setScale&&H&&
oe){let Ee=C,Me=q,be=P,X=F;if(N.ori==1&&(Ee=P,Me=F,be=C,X=q),vt&&eo(A,xn(Ee,A),xn(Ee+Me,A)),kt)for(let J in T){let Ue=T[J];J!=A&&Ue.from==null&&Ue.min!=Ie&&eo(J,xn(be+X,J),xn(be,J))}Vl()}else U.lock&&
(U._lock=!U._lock,vo(d,!0,u!=null));u!=null&&(zo(za,Qa),Ls(za,o,ze,Ze,ie,W,null))}function zp(u,d,$,g,_,w,S){if(U._lock)return;_o(u);let C=Xn;if(Xn){let P=!0,q=!0,F=10,H,oe;N.ori==0?(H=vt,oe=kt):(H=kt,
oe=vt),H&&oe&&(P=ze<=F||ze>=ie-F,q=Ze<=F||Ze>=W-F),H&&P&&(ze=ze<ns?0:ie),oe&&q&&(Ze=Ze<os?0:W),vo(null,!0,!0),Xn=!1}ze=-10,Ze=-10,qe.fill(null),vo(null,!0,!0),C&&(Xn=C)}function rc(u,d,$,g,_,w,S){U._lock||
(_o(u),Ol(),Vl(),u!=null&&Ls(vf,o,ze,Ze,ie,W,null))}function lc(){R.forEach(Lb),Tl(o.width,o.height,!0)}Fo(rl,ps,lc);let ls={};ls.mousedown=oc,ls.mousemove=Zi,ls.mouseup=sc,ls.dblclick=rc,ls.setSeries=
(u,d,$,g)=>{let _=ft.match[2];$=_(o,d,$),$!=-1&&kn($,g,!0,!1)},At&&(Lt(_f,y,oc),Lt(ja,y,Zi),Lt(wf,y,u=>{_o(u),As(!1)}),Lt(yf,y,zp),Lt(vf,y,rc),oi.add(o),o.syncRect=As);let _r=o.hooks=e.hooks||{};function xt(u,d,$){
Fl?Es.push([u,d,$]):u in _r&&_r[u].forEach(g=>{g.call(null,o,d,$)})}(e.plugins||[]).forEach(u=>{for(let d in u.hooks)_r[d]=(_r[d]||[]).concat(u.hooks[d])});let ac=(u,d,$)=>$,ft=pt({key:null,setSeries:!1,
filters:{pub:Rf,sub:Rf},scales:[A,k[1]?k[1].scale:null],match:[Af,Af,ac],values:[null,null]},U.sync);ft.match.length==2&&ft.match.push(ac),U.sync=ft;let ic=ft.key,Ul=Pd(ic);function Ls(u,d,$,g,_,w,S){
ft.filters.pub(u,d,$,g,_,w,S)&&Ul.pub(u,d,$,g,_,w,S)}Ul.sub(o);function Vp(u,d,$,g,_,w,S){ft.filters.sub(u,d,$,g,_,w,S)&&ls[u](null,d,$,g,_,w,S)}o.pub=Vp;function Up(){Ul.unsub(o),oi.delete(o),po.clear(),
Za(rl,ps,lc),f.remove(),Re?.remove(),xt("destroy")}o.destroy=Up;function Jl(){xt("init",e,t),Fi(t||e.data,!1),Y[A]?Il(A,Y[A]):Ol(),dr=Ve.show&&(Ve.width>0||Ve.height>0),bo=sn=!0,Tl(e.width,e.height)}return k.
forEach(qi),R.forEach(xp),n?n instanceof HTMLElement?(n.appendChild(f),Jl()):n(o,Jl):Jl(),o}Ot.assign=pt;Ot.fmtNum=ui;Ot.rangeNum=ll;Ot.rangeLog=cl;Ot.rangeAsinh=ii;Ot.orient=Wo;Ot.pxRatio=Ne;Ot.join=
Tg;Ot.fmtDate=di,Ot.tzDate=Dg;Ot.sync=Pd;{Ot.addGap=_b,Ot.clipGaps=dl;let e=Ot.paths={points:qd};e.linear=Fd,e.stepped=vb,e.bars=kb,e.spline=Sb}var Hd=150,vs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],ks=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function En(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=pe(null),i=pe(void 0),c=pe(e),[f,p]=j(null);c.current=e,Te(()=>{let m=a.current,b=new Ot({...qb(()=>c.current,p),width:m.clientWidth,height:Hd},[[]],m);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:m.clientWidth,height:Hd})),v=()=>b.redraw(!1,!0);return y.observe(m),addEventListener("theme",v),document.fonts.ready.then(v),()=>{y.disconnect(),removeEventListener("theme",v),b.destroy()}},[]),
Te(()=>{let m=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,vs[0])):b);i.current?.setData([n,...m])},[n]);let h=({values:m})=>(f===null?m.findLast(b=>b!==null):m[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Ae(n[f]):Ar()}</div>
		</header>
		<div class="legend">
			${o.map(m=>l`
				<span class="key ${m.colour}">${m.label} <b>${s(h(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function qb(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>ks("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let p=Math.min(vs.findLastIndex(m=>m<=(c??.01)),vs.length-2),h=vs.find((m,b)=>b>p&&m>=(f??1))??f;return[vs[Math.max(p,0)],h]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,p,h)=>c.map(m=>h>=86400||Is(m)==="00:00"?zc(m):Is(m))},{...r,size:60,space:28,grid:{stroke:()=>ks(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,p)=>vs.filter(h=>h>=f&&h<=p),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>ks(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${ks(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>ks(i.colour),filter:Db}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Fb(i,e().marks)]}}}function Db(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Fb(e,t){let{ctx:n,bbox:o}=e,s=Ot.pxRatio;n.save(),n.strokeStyle=n.fillStyle=ks("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var jd=[["hour","Hour"],["day","Day"],["week","Week"]];function Gn(e){return jd.some(([t])=>t===e.range)?e.range:"hour"}function Qn({range:e}){return l`<${Mn} label="Time range" options=${jd} param="range" value=${e} />`}
function xs(e,t){return I(re("history",{range:e,...t}),e==="hour"?Se*2:je)}function $l(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Ib=30;function _i(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Ib),0)}function wi({from:e,step:t},n){let o=gt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=_i(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,p)=>f===null?f:f*60/(p===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function zd(e){let{times:t,cut:n,
perMinute:o}=wi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Ss({history:e,backlog:t=!0}){let{data:n}=e,o=st(()=>n&&zd(n),[n]);if(!n||!o)return l`<div class="plots absent"><${te} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${ee} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:tt,tick:Dn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${En} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${En} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ts({history:{data:e}}){let t=st(()=>e&&zd(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:_e,tick:_e,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${En} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${En} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var yi=["concurrency","rate","group_concurrency","group_rate"],Vd=e=>e.endsWith("rate");function Ud(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Jd({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=yi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Qs(i),l`<div class="limit">
		<b>${Ud(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Ud(n,i)}</span>`}
		${e.waits_for===i&&l`<${ae} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ce} at=${o} /></span>
			<${nt} verb="End override" act=${async()=>(await we("DELETE",le("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Gd({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=yi.filter(c=>r[c]!=="").map(c=>[c,Vd(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await we("\
POST",le("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Fe(i)}.`},s=yi.map(r=>l`<${zn} label=${Qs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Vd(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${io} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${er} />
	<//>`}function Qd({queue:e}){return l`<${io} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await we("POST",le("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Fe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${er} />
	<//>`}function Kd({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ce} at=${o} /></span>`}var Wb=10;function gl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Yd({params:e,overview:t}){let n=[["load","Fullest"],...Vn(
t)?[["wait","Oldest wait"]]:[],["name","A to Z"]],o=n.some(([f])=>f===e.order)?e.order:"load",s=Nt(e),r=I(re("queues",{match:e.match,order:o,limit:at,offset:s||""}),ge),a=I("history/queues?range=hour",
je),{data:i}=r,c=e.match?l`<${ee} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${vi} />`;return l`<${he} title="Queues">
			<${Tt} label="Find a queue" value=${e.match} />
			<${Mn} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${L}>
			${!i&&l`<${te} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${ki} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${Rt} from=${s} total=${i.total} />
			`}
		<//>`}function vi(){return l`<${ee} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function bl({queue:e,unserved:t}){if(e.paused)return l`<${ae} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ae} tone="bad">No worker<//>`;if(e.held_until)return l`<${ae} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${ao(n)}">
		${Ur(n)}
	</span>`}var Zd=e=>e.paused||!!e.held_until;function ki({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(h=>[h.queue,h])),a=Wa(),i=h=>{let m=a?.(h);return!m||!h.waiting_since||
gt()-B(h.waiting_since)<Wb?null:l`<p class="remark muted">Backlog ${Ba(m)}</p>`},c=(h,m,b)=>({title:h,style:`number w6 ${b}`,cell:y=>l`<${Wn} n=${gl(y)[m]} href=${O("jobs",{queue:y.queue,state:m})}
			label="${h.toLowerCase()} in ${y.queue}" tone=${m==="failed"?"bad":void 0} />`}),f=h=>{let m=r.get(h.queue);return m&&n?.seconds?tt(m.done*60/n.seconds):de},p=[{title:"Queue",cell:h=>l`<div class="with-badge">
				<a class="row" href=${O("queue",{name:h.queue})}>${h.queue}</a>
				<${bl} queue=${h} unserved=${t} />
			</div>${i(h)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(dt.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:h=>h.waiting_since?lt(h.waiting_since):l`<span class="faint">${de}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:f},!o&&{title:"Run p95",style:"number w7 large",cell:h=>_e(
r.get(h.queue)?.run_p95??null)},!o&&et()&&{title:"Actions",style:"buttons w7 medium",cell:h=>l`<${Hs} kind="queues" name=${h.queue} paused=${Zd(h)} style="small" />`}];return l`<${ye} label="Queues" columns=${p} rows=${e}
		id=${h=>h.queue} />`}function Xd({params:e,overview:t}){let{name:n=""}=e,o=I(le("queues",n),ge),s=Gn(e),r=xs(s,{queue:n}),a=co({queue:n}),{data:i}=o,c=i&&l`
		<${bl} queue=${i} unserved=${t.unserved} /><${Kd} queue=${i} />
	`,f=l`<${he} title=${n} above=${["Queues",O("queues")]} badge=${c}>
		${i&&l`
			<${Hs} kind="queues" name=${n} paused=${Zd(i)} />
			${t.limits&&l`<${Qd} queue=${n} /><${Gd} queue=${i} />`}
			<${Qn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${te} of=${o} />`;let p=m=>({value:M(gl(i)[m]),href:O("jobs",{queue:n,state:m})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Ce} label="Ready" ...${p("ready")} note="wait for ${h}" />
			<${Ce} label="Oldest wait" value=${i.waiting_since?lt(i.waiting_since):de}
				note="of those" />
			<${Ce} label="Delayed" ...${p("delayed")} note="are not due yet" />
			<${Ce} label=${dt.reserved} ...${p("reserved")} note="on workers" />
			<${Ce} label="Failed" ...${p("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ce} label="Completed" ...${p("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${Bb} queue=${i} />`}
		<div class="restraints"><${Jd} queue=${i} /><${hf} queue=${i} /></div>
		<${Ss} history=${r} />
		<${Ts} history=${r} />
		<${uo} polled=${a} filter=${{queue:n}} />`}function Bb({queue:e}){let t=Wa(e.queue);if(!t)return null;let n=t(e);return l`<${Q} tone=${n?.outlook==="grows"?"warn":"calm"}>
		The backlog ${n?Ba(n):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var _l=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function em(e,t){let n=re("jobs",e),[o,s]=j(_l(n)),r=pe(o),a=pe(new AbortController),i=p=>s(r.current=p);async function c(p,h){
a.current.abort();let{signal:m}=a.current=new AbortController;for(let b=p;b.searching;){try{let y=Math.min(h-b.jobs.length,4*at),v=await On(re("jobs",{...e,limit:y,cursor:b.cursor??""}),m),x=new Set(b.
jobs.map(k=>k.id)),E=[...b.jobs,...v.jobs.filter(k=>!x.has(k.id))];b={of:n,jobs:E,scanned:b.scanned+v.scanned,total:v.total,reach:v.reach,leftOutNotices:b.leftOutNotices||!!v.dead_letters_left_out,cursor:v.
next_cursor,requests:b.requests+1,searching:v.next_cursor!==null&&E.length<h}}catch(y){b={...r.current,searching:!1,problem:rt(y)}}if(m.aborted)return;i(b)}}Te(()=>{i(_l(n));let p=pa(async(h,m)=>{let{
jobs:b,requests:y,searching:v,cursor:x,problem:E}=r.current,k=y<=1&&!v&&(x===null||b.length>=at||!!E),R=Math.max(b.length,Ws().rows??0,at),T=as(t.current)||!!t.current?.querySelector(":checked");(m||k&&
!T)&&await c(_l(n),R)},ge*1.5);return()=>{p(),a.current.abort()}},[n]);let f=o.of===n?o:_l(n);return ha(f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Lr({rows:f.jobs.
length+at}),c(r.current,f.jobs.length+at)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function tm({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${lt(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${D(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var wl=["failed","ready","delayed"],xi=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function om({of:e,jobs:t,searching:n}){let[o,s]=j(new Set),r=t.filter(c=>wl.includes(c.state)),a=r.filter(c=>o.has(
xi(c))),i=c=>s(new Set(c.map(xi)));return Te(()=>i([]),[e]),Te(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(xi(c)),choose:i}}function sm({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>wl.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var Hb={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},jb={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The open children of a ready or delayed job are cancelled."};function rm({selection:{chosen:e,choose:t}}){if(e.
length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>In(a=>l`
		<${Ub} deed=${s} jobs=${r} onEnd=${()=>t([])} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(Hb,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:D(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(jb,e)}>Delete…</button>
		</div>
	</div>`}var zb=[0,401,403,502,503,504];async function Vb(e,{queue:t,id:n,state:o}){try{let s=await we("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=rt(s);return{why:me(r),givesUp:zb.includes(a)}}}function Ub({deed:e,jobs:t,onEnd:n,close:o}){let[s,r]=j(e.warning?"asking":"acting"),[{
done:a,misses:i},c]=j({done:0,misses:[]}),f=pe({halted:!1,closed:!1}).current,p=pe(null);async function h(){let v={done:a,misses:i};for(let E of t.toSorted((k,R)=>Date.parse(k.pushed_at)-Date.parse(R.
pushed_at))){if(f.halted||f.closed)break;let{why:k,givesUp:R}=await Vb(e,E);if(v=k?{...v,misses:[...v.misses,{job:E,why:k}]}:{...v,done:v.done+1},c(v),R)break}n(),so();let x=v.done===t.length;if(!x&&!f.
closed)return r("ended");f.closed||o(),Bs({text:`${e.done} ${nm(v.done,t.length)}.`,bad:!x})}Te(()=>()=>void(f.closed=!0),[]),Te(()=>{s==="acting"&&(p.current?.focus(),h())},[s]);let m=D(t.length,"job"),
b=t.length-a-i.length,y={asking:`${e.verb} ${m}?`,acting:`${e.doing} ${m}\u2026`,ended:`${e.done} ${nm(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${y}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-b/t.length}></progress>`}
		${i.length>0&&l`<${Jb} misses=${i} />`}
		${s==="ended"&&b>0&&l`<p>It ended before the other ${D(b,"job")}.</p>`}
		<div class="actions">
			<button ref=${p} onClick=${s==="acting"?()=>f.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${m}</button>
			`}
		</div>`}var nm=(e,t)=>e===t?D(t,"job"):`${M(e)} of ${D(t,"job")}`;function Jb({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Ge(t)}>${t.name&&l`<${mt} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var Gb={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function am({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(T=>T!=="queue"&&T!=="state"),i=ff(e,t),{data:c}=I(n?le("queues",n):"",ge),f=n?c?.queue===n&&gl(c):t.jobs,p=o==="failed"&&!s&&Da(e),h=Da(e)?{...i,state:""}:{queue:n,reason:s},m=co(p||s?h:
void 0),b=pe(null),y=em({...i,order:!o&&Vn(t)?"newest":""},b),v=Yt(m.data?.reasons.find(({key:T})=>T===s)?.label??""),x=Zr(e,v).filter(({key:T})=>T!=="state"),E=n&&c&&l`<${bl} queue=${c} unserved=${t.
unserved} />`,k=a.length===0&&f,R=y.jobs.some(T=>T.waits_for==="group_hold");return l`<${he} title="Jobs" above=${n&&[n,O("queue",{name:n})]} badge=${E}>
			${n&&r&&t.limits&&l`<${Ia} queue=${n} group=${r} held=${R} />`}
			<${mf} filter=${i} reason=${v} overview=${t} />
		<//>
		<${Qb} queue=${n} />
		<${af} filter=${e} reloadedAt=${t.reloaded_at} />
		${x.length>0&&l`<div class="chips">
			${x.map(({key:T,label:z,value:A})=>l`<a class="chip" href=${xe({[T]:""})} title=${A}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${z}</span>
				<bdi>${A}</bdi>
				<${jt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${xe({state:"",reason:""})} aria-current=${!o}>
				All <span>${k&&M(Object.values(k).reduce((T,z)=>T+z))}</span>
			</a>
			${Object.entries(dt).map(([T,z])=>l`
				<a aria-current=${T===o} href=${xe({state:T,reason:T==="failed"?s:""})}>
					${z} <span>${k&&M(k[T])}</span>
				</a>
			`)}
		</nav>
		${p&&(m.data?.reasons.length??0)>1&&l`
			<${uo} polled=${m} filter=${e} most=${4} />
		`}
		<div ref=${b}><${Yb} results=${y} state=${o} narrowed=${a.length>0} /></div>
		${y.leftOutNotices&&y.jobs.length>0&&l`<p class="reach muted"><${im} /></p>`}
		<${tm} reach=${y.reach} />`}function im(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${xe({dead_letter:"1"})}>Show the failure notices</a>`}function Qb({queue:e=""}){let[t,n]=j(e),[o,s]=j(!1);Et(()=>n(e),[e]);let r=I(o?re("queues",{match:t.trim(),order:"load",limit:20}):"",je);
function a(i){i.preventDefault();let{field:c,words:f}=i.target;ro(xe({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Gb).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Kb=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Yb({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,p=jr(o.some(x=>x.state==="reserved"&&x.progress)),h=om(e),m=[et()&&(!t||wl.includes(t))&&sm(h),{title:"Job",cell:x=>l`<${e0} job=${x} withState=${!t} latest=${p(
x)} />`},{title:"Queue",style:"w9 medium",cell:x=>l`<a class="quiet" href=${xe({queue:x.queue})}>${x.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:x=>l`<span title=${Br(x)}>${bu(x)}</span>`},
{title:"Run time",style:"number w7 medium",cell:x=>l`<${lm} job=${x} />`},{title:Kb.get(t)??"When",style:"number w7 muted",cell:x=>l`
				${t&&Js(x)?"no time-out":l`<${ce} at=${Zb(x,t)} />`}
				<${lm} job=${x} below />
			`},et()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:x=>l`<${Kr} job=${x} inRow />`}],b=c>0&&r!==null,y=n||e.leftOutNotices&&o.length<at,v=n?`${D(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		${f&&(rt(f).status===404?l`<${ee} title="No queue has this name">
				Look in <a href=${xe({queue:""})}>all queues</a>, or see <a href=${O("queues")}>their names</a>.
			<//>`:l`<${Q} tone="bad">${me(f.message)}<//>`)}
		${y&&b&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${v}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${ye} label="Jobs" columns=${m} rows=${o} id=${x=>x.id} />
			<${rm} selection=${h} />
			<footer>
				<span>${b?v:D(o.length,"job")}</span>
				${b&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${ee} title="Only failure notices"><${im} /><//>`:l`<${n0} state=${t} narrowed=${n} />`)}
	<//>`}function Zb(e,t){return e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function lm({job:e,below:t}){let n=st(gt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[B(o),n]:e.last_attempt&&
Xb(e.last_attempt);if(!s)return!t&&l`<span class="faint">${de}</span>`;let r=_e(s[1]-s[0]),a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}
var Xb=e=>[B(e.started_at),B(e.ended_at)];function e0({job:e,withState:t,latest:n}){let o=st(()=>Wu(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${ao(e.waits_for)}`,
r=st(()=>({progress:e.progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Ge(e)}>${e.name?l`<${mt} name=${e.name} />`:e.id}</a>
			${a&&l`<${ae}>${ef(e)}<//>`}
			${!a&&(t||e.stopping||e.stopped)&&l`<${Qr} job=${e} />`}
			${e.original_id!==e.id&&l`<${ae}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Cn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${Xs} awaits=${e.awaits} /></p>`}
		${a&&t&&!Js(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ce} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${Ta} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${Gr} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${xe({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Yt(e.reason)}</p>
		`}`}var t0=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function n0({state:e,narrowed:t}){if(t)return l`<${ee} title="No job matches">
			${e?l`Remove a filter, or <a href=${xe({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=t0.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ee} title=${n}>${o}<//>`}function fm({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${he} title="Locks"><${Tt} label="Name begins with" param="prefix" value=${e} /><//>
		<${o0} />
		<${s0} prefix=${e} from=${t} />`:l`<${he} title="Locks" />
			<${L}>
				<${ee} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${O("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var cm=.9;function o0(){let{data:e}=I("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Kt(f.bytes)} of ${Kt(o.bytes)}`})),i=`of at most ${Dn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=cm&&l`<${Q} tone="warn">
			<b>The space for ${c} is ${Mo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ce} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Ce} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Ce} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${Dn(r.forced)} freed by force" />
			<${Ce} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:p})=>l`<${Ce} label="Space used by ${c}"
				value=${Mo(f)} note=${p} tone=${f>=cm?"warn":void 0} />`)}
		</div>`}function s0({prefix:e,from:t}){let n=I(re("locks",{prefix:e,cursor:t,limit:at}),ge),o=cs();if(!n.data)return l`<${L}><${te} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${a0} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:p,owner:h,holder:m})=>l`<${i0} origin=${f} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(p)}</bdi>, owner <bdi>${h}</bdi></p>
				<${c0} state=${m} name=${c} />`},Si("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Ae(B(c))}">${lt(c)}</time>
		`),Si("Expires","w9",c=>l`<${u0} lock=${c} at=${a} />`),Si("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),et()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${f0} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${r0} prefix=${e} paged=${!!(t||r)} />`:l`<${ye} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${xe({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${xe({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Si(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function r0({prefix:e,paged:t}){return t?l`<${ee} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ee} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${xe({prefix:""})}>all locks</a>.
		<//>`:l`<${ee} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var dm="laravel_unique_job:",l0=[[dm,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function a0({name:e}){let[t,n]=l0.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${yl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${yl(o)}</span>${yl(e.slice(o.length))}</bdi>
		<a class="tag" href=${xe({prefix:o,from:""})}>${n}</a>`}function yl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function i0({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Ge(e):t==="schedule"&&O("schedule",{name:n}),r=l`<${mt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var um={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function c0({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=um[e]??um.unknown,r=e==="ended"&&t.includes(dm);return l`<p class="holder-state" title=${s}><${ae} tone=${r?"calm":o}>${n}<//></p>`}function u0({lock:{expires_in:e,
tied:t},at:n}){let o=B(n)+(e??0),s=o-gt()<1?"now":`in ${Fe(o-gt())}`;return l`${e!==null&&l`<span title=${Ae(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function f0({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await we("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${yl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${nt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var d0=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],mm=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},pm=e=>I(re("history/names",{range:e}),Se*2),hm=(e,t)=>t?tt(e.done*60/t):
de,$m=({done:e,failed:t})=>t?`${tt(Math.round(t*1e3/(e+t))/10)}%`:de;function gm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${_e(n.
before)} to ${_e(n.after)}`:""}function bm({params:e,overview:t}){let n=Gn(e),o=pm(n),s=d0.find(v=>v===e.order)??"done",r=Nt(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(v=>[v,gm(
o.data,v)])),p=a.filter(v=>is(v.name||v.queue,e.match)).sort((v,x)=>(x[s]??-1)-(v[s]??-1)),h=!e.order&&!!o.data?.slower;h&&p.sort((v,x)=>+!f.get(v)-+!f.get(x)),i&&!e.match&&p.push(i);let m=(v,x,E)=>({
title:v,order:x,style:`number w7 ${E}`,cell:k=>_e(k[x])}),b=[{title:"Job class",cell:v=>v===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${O("name",{name:v.name,queue:v.name?"":v.queue,range:e.range})}>
					${v.name?l`<${mt} name=${v.name} />`:l`<span class="muted">Unnamed in </span>${v.queue}`}
				</a>
				${f.get(v)&&l`<p class="remark warn">${f.get(v)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:v=>M(v.done)},{title:"A minute",style:"number w6 large",cell:v=>hm(v,c)},{title:"Fai\
led",order:"failed",style:"number w6",cell:v=>v===i?M(v.failed):l`<${Wn} n=${v.failed} tone="bad" label="failed"
					href=${O("jobs",{state:"failed",...mm(v)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:$m},m("Median wait","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Median run",
"run_p50","medium"),m("Run p95","run_p95","small")],y=e.match?"No job has had such a class":`No jobs in the last ${n}`;return l`<${he} title="Job classes">
			<${Tt} label="Find a class" value=${e.match} />
			<${Qn} range=${n} />
		<//>
		${!t.names&&l`<${Q} tone="calm">Classes show once all nodes run this version of pogod.<//>`}
		<${L}>
			${!o.data&&l`<${te} of=${o} />`}
			${o.data&&p.length===0&&l`<${ee} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${p.length>0&&l`
				<${ye} label="Job classes" columns=${b} order=${h?void 0:s}
					rows=${p.slice(r,r+at)}
					id=${v=>`${v.queue} ${v.name}`} />
				<${Rt} from=${r} total=${p.length} />
			`}
		<//>`}function _m({params:e}){let{name:t="",queue:n=""}=e,o=mm(e),s=Gn(e),r=xs(s,o),a=co(o),{data:i}=pm(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=c&&gm(i,c),p=["Job classes",O("names",{range:e.
range})];return l`<${he} title=${t||`Unnamed in ${n}`} above=${p}>
			<a class="button" href=${O("jobs",o)}>Show its jobs</a>
			<${Qn} range=${s} />
		<//>
		${f&&l`<${Q} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Ce} label="Completed" value=${c?M(c.done):de}
				note="${c&&i?hm(c,i.seconds):0} a minute"
				href=${O("jobs",{state:"completed",...o})} />
			<${Ce} label="Failed" value=${c?M(c.failed):de}
				note=${c?.failed?`${$m(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${O("jobs",{state:"failed",...o})} />
			<${Ce} label="Median wait" value=${_e(c?.wait_p50??null)} note="half start sooner" />
			<${Ce} label="Wait p95" value=${_e(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ce} label="Median run" value=${_e(c?.run_p50??null)} note="half are quicker" />
			<${Ce} label="Run p95" value=${_e(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Ss} history=${r} backlog=${!1} />
		<${Ts} history=${r} />
		<${uo} polled=${a} filter=${o} />`}function wm(e){return(e?`last backup ${Fe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*ym(e){e?.overdue&&(yield{tone:"warn",href:O("schedules"),text:`The last good backup is ${Fe(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var m0={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function vm({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${p0} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function p0({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,p=[[i?"Were waiting":"Waiting",a===null?de:M(n)],["Refused",a===null?de:
M(o)],["Oldest row",r===null?de:Fe(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${ae} tone="warn">${m0[f]??f}<//>`}
			</div>
			<p class="muted"><${h0} outbox=${e} /></p>
		</div>
		<dl>${p.map(([h,m])=>l`<div><dt>${h}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function h0({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Fe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Fe(e)} ago by <bdi>${n}</bdi>`}
function*km(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:me(o)})}var $0=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],g0=["failed","requests","p50","p95"],xm=5;function Sm({params:e}){let{since:t="1h",route:n=""}=e,o=I(re("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ge:je),{data:s}=o,r=n?["Pages",O("pages",{since:e.since})]:void 0,a=l`<${he} title=${n||"Pages"} above=${r}>
		${!n&&l`<${Tt} label="Find a route" value=${e.match} />`}
		<${Mn} label="Time range" options=${$0} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${Q} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${me(c)}
		<//>`)}
		<${Pm} sums=${s.total} label="Requests" note="since ${Ae(B(s.since))}" />
		<${b0} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${_0} errors=${s.errors.filter(i=>Mm(i,e))} />`}
		<${y0} range=${w0(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${v0} nodes=${s.nodes} />`}`:l`${a}<${te} of=${o} />`}function Tm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${D(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Pm} sums=${e} label="Pages" note=${t} href=${O("pages")} />`}function*Om({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=O("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let f=o<n?M(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${M(
n)} of ${D(t,"page")} failed ${c}.`,advice:`${f} of them since the last reload${r?`, most often ${Ti(r)}`:""}.`}}else if(s>0){let f=`${D(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${c}.`}}else if(n>0){let f=`${D(n,"page")} failed ${c}.`;yield{tone:"calm",href:O("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${D(a.length,"node")} are not counted here.`;yield{tone:"calm",href:O("pages"),text:f,advice:me(a[0].reason)}}}var Ti=({method:e,route:t})=>`${e} ${t}`,Mm=(e,t)=>is(Ti(e),t.match),Cm=({failed:e,
requests:t})=>e?Mo(e/t):de;function Pm({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ce} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Ce} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${Cm(e)} of them`:"no 5xx"} href=${o} />
		<${Ce} label="Median page time" value=${_e(e.p50)} note="half are quicker" href=${o} />
		<${Ce} label="Page time p95" value=${_e(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Em=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:Cm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>_e(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>_e(e.p95)}];function Nm({
route:e}){return l`<a class="row route" href=${xe({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function b0({pages:{routes:e,other:t},params:n}){let o=g0.find(i=>i===n.order)??"failed",s=Nt(n),r=e.filter(i=>Mm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Nm} route=${i} />`:l`<span class="muted">All others</span>`},...Em];return l`<${L}>
		${r.length===0&&l`<${ee} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${ye} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+at)}
				id=${i=>`${i.guessed} ${Ti(i)}`} />
			<${Rt} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function _0({errors:e}){let[t,n]=j(!1),o=pe(null),s=pe(e);if(as(o.current)||(s.current=e),e.length===0)return null;let r=e.length>xm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,xm)).map(a=>l`<li>
				<div>
					<${ae} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Nm} route=${a} />
					<span class="muted"><${ce} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function w0(e){let t=(gt()-B(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function y0({range:e,route:t}){let n=I(re("history/pages",{range:e,route:t}),e==="hour"?Se*2:je),{data:o}=n,s=st(()=>o&&
wi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${te} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${En} ...${r} title="Pages a minute" lines=${a} format=${tt} tick=${Dn} />
		<${En} ...${r} title="Page time" lines=${i} format=${_e} tick=${_e} log />
	</div>`}function v0({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ce} at=${n.since} />`},...Em.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${ye} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Bo=e=>e.remote_workers?.total??0;function Rm({params:e,progressOf:t}){let n=Nt(e),o=re("remote-workers",{match:e.match,limit:at,offset:n||""}),s=I(o,ge),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&
`${M(r.running)} of ${M(r.total)} busy`}>
		${!r&&l`<${te} of=${s} />`}
		${r?.incomplete&&l`<${Q} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${ee} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${k0} workers=${r.workers} progressOf=${t} />
			<${Rt} from=${n} total=${r.total} />
		`}
	<//>`}function k0({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${x0} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&lt(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${ce} at=${r.lease_ends_at} />`},et()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Vr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${ye} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function x0({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ce} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Ge(t)}>${t.
name?l`<${mt} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${D(o,"more job")}`}
		</p>
		<${Cn} of=${n(t)} running />`}var Am={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},Lm=({id:e})=>O("scheduled-task",{id:e});function qm({task:e}){
return e.paused?l`<${ae} tone="warn">Paused<//>`:e.hanging_since?l`<${ae} tone="bad">Hanging<//>`:e.failing_since?l`<${ae} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ae} tone="bad">Overdue<//>`}function S0({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&B(t)>B(e.started_at)))return l`Skipped<p class="muted"><${ce} at=${t} /></p>`;if(!e)return l`<span class="faint">${de}</span>`;let[n,o]=Am[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ce} at=${e.started_at} /></p>`}var T0=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${Lm(e)}><${mt} name=${e.name} /></a>
				<${qm} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${S0} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?_e(e.duration_ms/1e3):de},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&B(e)<=gt()?"due":l`<${ce} at=${e} />`}];function Oi({schedule:e,params:t}){let n=Nt({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:at,offset:n||""},s=I(re("scheduled-tasks",o),Se),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${Tt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${te} of=${s} />`}
		${r?.total===0&&l`<${ee} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${ye} label="Scheduled tasks" columns=${T0} rows=${r.tasks}
				id=${i=>i.id} />
			<${Rt} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Dm({params:{id:e=""}}){let t=I(le("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${he} title="Scheduled task" above=${["Schedules",O("schedules")]} />
			<${te} of=${t} />`;let{task:n,runs:o}=t.data,s=O("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Ae(B(n.next_at))}, ${Fn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&Ae(B(n.hanging_since))],["Failing since",n.failing_since&&Ae(B(n.failing_since))],["Last skipped",n.skipped_at&&`${Fn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${he} title=${n.name} above=${["Schedules",O("schedules")]}
			badge=${l`<${qm} task=${n} />`}>
			<${O0} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${Q} tone="bad">
			<b>It is overdue: it was due at ${Ae(B(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${ee} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${M0} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function O0({task:e}){return l`<${nt} verb="Forget" act=${async()=>(await we("DELETE",le("scheduled-tasks",e.id)),ro(O("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function M0({run:e,open:t}){let[n,o]=Am[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${_e(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Ae(B(e.started_at))}</span>
		</header>
		<${Ao} text=${e.error} open=${t} />
		<${tr} text=${e.output} open=${t} />
	</li>`}function C0(e){return e.hanging_since?["hangs",`A run began ${Fn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Fn(e.stayed_out_at??
"")}.`]}function*Fm(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=C0(o);yield{tone:"warn",href:Lm(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${D(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:O("schedules"),text:o}}}var P0=4;function Wm({overview:e}){let t=I("doctor",je),n=I("notices",je),[o,s]=j(!1),r=R0(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),P0),
c=a[0]?.tone??"good",f=a.length?`${D(a.length,"thing needs","things need")} attention`:"All is well",p=D(e.nodes.total,"node"),h=D(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:b,text:y,advice:v,
href:x})=>l`<li class=${b}>
		<p>${x?l`<a href=${x}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${v}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${jt} name=${c} />${f}</h2>
			<div class="aside">${p} · ${h} · ${E0(e)} · ${wm(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${m}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":N0(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function E0(e){let t=D(e.processes.total,"worker process","worker processes");if(Bo(e)===0)return t;let n=D(Bo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function N0(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&D(t,"hint")].filter(Boolean).join(", and ")}`}function R0(e,t,n){let o=[...A0(e),...ym(e.backup),...km(e.outboxes),...Fm(e.troubled_tasks),...L0(e,t),...q0(e.notes,
n)],s=["bad","warn","calm"];return[...Om(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*A0({nodes:e,ready:t,reason:n,names:o}){let s=O("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:me(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*L0({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:O("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:O("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:O("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:me(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:p})=>p===a);yield{...c,href:O(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${ao(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:O(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:O("workers"),advice:"Otherwise its job wait\
s for its time-out."};else if(r==="worker_failing")yield{...c,tone:"bad",href:O("workers"),advice:"It is started again after each crash."};else if(r==="schedule_missed"){let f=O(a?"schedule":"schedule\
s",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"It goes on with its next run.";yield{...c,href:f,advice:h}}}if(o.failed>0){let r=`${D(o.failed,
"job has","jobs have")} failed.`;yield{tone:"warn",href:O("jobs",{state:"failed"}),text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",
href:O("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");
yield{tone:"calm",href:O("queues"),text:`${D(n.paused_total,"queue")} are paused:`,advice:r}}}var Im=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*q0(e,t){
let n=t.filter(o=>o.advice!=="do what the line says");for(let{check:o,level:s,text:r,advice:a}of n)if(!(s==="ok"||/^queues?\b/.test(o)||o==="failed pages"||Im.test(r)))if(o==="node"){let i=r.startsWith(
"daemon ")?O("workers"):void 0;yield{tone:s==="problem"?"bad":"warn",href:i,text:me(r),advice:me(a)}}else{let i=`${o[0].toUpperCase()}${o.slice(1)}:`;yield{tone:s==="problem"?"bad":"calm",text:i,advice:`${r}\
. ${me(a)}`}}for(let o of e.filter(s=>!Im.test(s))){let[,s=o,r=""]=/^(.{12,}?)[:.] (.*)$/s.exec(o)??[];n.some(a=>a.text.startsWith(s)&&a.text!==o)||(yield{tone:"warn",text:me(s),advice:me(r)})}}function Bm({params:e,overview:t}){let n=Gn(e),o=xs(n),s=I(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=Vn(t)?"wait":"load",i=I(`queues?order=${a}&limit=6`,ge*2),c=co({}),
{jobs:f,oldest:p}=t;return l`<${he} title="Overview"><${Qn} range=${n} /><//>
		<${Wm} overview=${t} />
		<div class="figures">
			<${Ce} label="Pushed" value=${tt($l(r,"pushed"))}
				note="jobs a minute" href=${O("names")} />
			<${Ce} label="Completed" value=${tt($l(r,"done"))}
				note="jobs a minute" href=${O("jobs",{state:"completed"})} />
			<${Ce} label="Ready" value=${M(f.ready)}
				note="and ${M(f.delayed)} delayed" href=${O("jobs",{state:"ready"})} />
			<${Ce} label="Oldest wait" value=${p?lt(p.since):de}
				note=${p?`in ${p.queue}`:f.ready?"all are paused or parked":"no job waits"}
				href=${p?O("queue",{name:p.queue}):O("queues")} />
			<${Ce} label=${dt.reserved} value=${M(f.reserved)}
				note="on ${D0(t)}" href=${O("workers")} />
			<${Ce} label="Failed" value=${M(f.failed)} tone=${f.failed?"bad":void 0}
				note="${tt($l(r,"failed"))} more a minute" href=${O("jobs",{state:"failed"})} />
		</div>
		<${Tm} pages=${t.pages} />
		<${vm} list=${t.outboxes} />
		<div class="halves">
			<${L} title=${a==="wait"?"Queues, by oldest wait":"Fullest queues"}
					aside=${l`<a href=${O("queues",{order:a})}>All queues</a>`}>
				${!i.data&&l`<${te} of=${i} />`}
				${i.data?.total===0&&l`<${vi} />`}
				${!!i.data?.total&&l`
					<${ki} queues=${i.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${uo} polled=${c} />
		</div>
		<${Ss} history=${o} />
		<${Ts} history=${o} />`}function D0(e){let t=D(e.processes.total,"process","processes"),n=Bo(e);return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:D(n,"remote worker")}function Hm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=I(t?le("schedules",e,"missed"):"",Se),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=D(o.slots.length,
"run"),i=s===r?`of ${Ae(B(s))}`:`from ${Ae(B(s))} to ${Ae(B(r))}`,c=async()=>{let{ids:h}=await we("POST",re(le("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${D(h.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],p=l`<${nt} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${L} title="Missed runs" aside=${et()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var jm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function zm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Vm=e=>!!(e.failing_since||e.refused||e.uncomputable),Mi=e=>Vm(
e)||e.troubled_tasks>0;function Um({schedule:e}){return e.paused?l`<${ae} tone="warn">Paused<//>`:Vm(e)?l`<${ae} tone="bad">Failing<//>`:Mi(e)&&l`<${ae} tone="bad">${D(e.troubled_tasks,"task")} in trouble<//>`}
function Jm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${nt} verb="Run now" of=${e} act=${async()=>{let{id:r}=await we("POST",le("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Ge({queue:t,id:r})}}} style=${o??"primary"} />
		<${Hs} kind="schedules" name=${e} paused=${n} style=${o} />`}function Gm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${D(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Qm({upcoming:e}){let t=e?[32,64].map(n=>`${Is(e.from+n*e.step)} ${Ar()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Km({params:e}){
let t=I("schedules",Se),n=I("schedules/upcoming",je*4),o=Nt(e),s=(t.data?.schedules??[]).filter(c=>is(c.name,e.match)).sort((c,f)=>Number(Mi(f)||f.paused)-Number(Mi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${O("schedule",{name:c.name})}>${c.name}</a>
					<${Um} schedule=${c} />
				</div>
				<p class="arguments">${zm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,p]=jm.get(c?.outcome??"")??[de,"faint"];return l`<span class=${p}>${f}</span>
			${c&&l`<p class="muted"><${ce} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ce} at=${c.next_at} />`},{title:l`<${Qm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Gm} upcoming=${n.
data} name=${c.name} />`},et()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Jm} schedule=${c} style="small" />`}],i=e.match?l`<${ee} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${ee} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${he} title="Schedules"><${Tt} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${te} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${ye} label="Schedules" columns=${a} rows=${s.slice(o,o+at)}
					id=${c=>c.name} />
				<${Rt} from=${o} total=${s.length} />
			`}
		<//>
		<${Oi} params=${e} />`}function Ym({params:e}){let{name:t=""}=e,n=I("schedules",Se),o=I(le("schedules",t,"history"),ge*2),s=I(`${le("schedules",t,"next")}?limit=5`,Se),r=I("schedules/upcoming",je*4),
a=cs(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${Um} schedule=${i} />`,f=l`<${he} title=${t} above=${["Schedules",O("schedules")]} badge=${c}>
		${i&&l`<${Jm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${te} of=${n.data?o:n} />`;let p=o.data?.runs,h=[["Rule",l`<code>${zm(i)}</code>`],["Queue",l`<a href=${O("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&Ae(B(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${Fn(i.last_missed_at)}: ${i.missed_reason}`]],m=s.data?.next.map(b=>[Ae(B(b)),l`<${ce} at=${b} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${Q} tone="bad">${me(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${Q} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${Hm} schedule=${i} />
		${i.tasks>0&&l`<${Oi} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!p&&l`<${te} of=${o} />`}
				${p?.length===0&&l`<${ee} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!p?.length&&l`<ol class="timeline">
					${p.map((b,y)=>l`
						<${F0} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${h} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Gm} upcoming=${r.data} name=${t} />
						<${Qm} upcoming=${r.data} />
					</div>
					<${Zt} rows=${m} />
					${s.data?.next.length===0&&l`<${ee} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function F0({run:e,queue:t,open:n,nameOf:o}){let[s,r]=jm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${_e(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Ge({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Ae(B(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Ao} text=${e.reason||e.cut_off} open=${n} />`}
		<${tr} text=${e.output} open=${n} />
	</li>`}var Ci=`pogod wanted ${location.pathname}`,I0=10*6e4;function W0(e){Po(t=>t.setItem(Ci,`${Date.now()} ${e}`))}function B0(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Po(n=>n.getItem(Ci))??"")??[];return Po(n=>n.
removeItem(Ci)),Date.now()-Number(e)<I0?t:""}function Zm({address:{view:e,params:t},onDone:n}){let[o,s]=j({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Ic(i),await n();let c=B0();
e==="sign-in"&&Oo(t.view?`#/${t.view}`:c||O(""))}catch(c){s({busy:!1,refusal:me(rt(c).message)})}}Te(()=>{e!=="sign-in"&&W0(O(e,t))},[e,t]),Te(()=>{e!=="sign-in"||!t.code||(Oo(O("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${ga} alt="" width="36" height="36" />
		<${he} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${Q} tone="bad">${o.refusal}<//>`}</div>
		${Je.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Je.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Je.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Rr()&&!o.busy&&l`<p><a href=${O("")}>Go on as ${Je.name}</a></p>`}
	</main>`}var Kn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function H0({view:e,params:t}){return new Map([["pages",Kn("since","route","match","order","from")],["jobs",uf],["queues",Kn("match","order","from")],
["names",Kn("match","order","from","range")],["name",Kn(t.name?"name":"queue","range")],["batches",Kn("match","from")],["schedules",Kn("match","from","task","tasks-from")],["workers",Kn("match","from",
"supervisors-from","range")],["locks",Kn("prefix","from")],["channels",Kn("app","match")]]).get(e)}function j0(e){let t=H0(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Xm({address:e,children:t}){let n=j0(e);return n?l`<${he} title="Not understood" />
		<${L}><${ee} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${xe({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${O("")}>begin at the overview</a>.
		<//><//>`:t}var Pi=12;function vl({queues:e}){return l`${e.slice(0,Pi).map(t=>l`<a class="tag" href=${O("queue",{name:t})}>${t}</a>`)}
		${e.length>Pi&&l`<span class="muted">and ${D(e.length-Pi,"more queue")}</span>`}`}var z0=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?np(e):de},{title:"State",style:"w7",cell:U0},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||de},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?lt(e):de},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function ep({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${ye} label="Daemons" columns=${z0} rows=${e}
			id=${t=>t.name} />
	<//>`}function tp({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Bn(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${V0} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function V0({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${Q} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${np(e)}<//>
		${o&&l`<${Co} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function U0({state:e,failing:t}){return t?l`<${ae} tone="bad">Failing<//>`:e==="running"?l`<${ae} tone="good">Running<//>`:l`<${ae} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function np({
last_exit:e,last_exit_at:t}){return l`<${ce} at=${t} />: ${e}`}var Os=e=>e.max_processes>e.processes;function op(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Os):[]}function sp({scaling:e,range:t}){let n=I(re("history/processes",{range:t}),t==="hour"?Se*2:je),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${J0} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${te} of=${n} /></div>`}function J0({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=st(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=_i(i.processes,i.processes.length),f=i.processes.map((h,m)=>s.from+m*s.step).slice(c),p=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${En} ...${r} title=${t} marks=${s.marks} format=${tt} tick=${a} />`}function rp({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=B(e)+t-gt();return n>0?`Its jobs are freed in ${Fe(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Fe(t)} of silence.`}function lp({running:e,processes:t,max_processes:n}){let o=D(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Ei({crashes:e,last_exit:t}){return`${D(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var G0=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"]]),ap=e=>`Jobs wait, but no process is added: ${G0.get(e)??e}.`;function ip({stopping:e,job:t},{silent:n}){return n?"Unknown":e?"Stopping":t?"Running":"Idle"}function kl({silent:e,commands:t}){return e?
"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var xl="supervisors-from",Ri=20,Q0=1e3,Ni=5,[K0,Y0]=[3,50];function cp(e){let t=Nt({from:e[xl]}),[n,o]=j(!1),s=re("supervisors",{match:e.match,limit:Ri,offset:t||""}),r=I(n?"":s,ge),a=pe(!1);return a.
current||=!!r.data?.total,r.problem?.status===404&&!a.current&&o(!0),{polled:r,from:t,seen:a.current}}function up({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&
a&&l`<${L} title="Supervisors"><${te} of=${e} /><//>`;if(r.total===0)return null;let i=r.total<=K0&&r.supervisors.flatMap(fp).length<=Y0;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>Ri&&l`<${Z0} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${X0} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Rt} from=${t} total=${r.total} param=${xl} size=${Ri} />
	<//>`}var fp=({commands:e})=>e.flatMap(({running:t})=>t);function Z0({match:e}){let{data:t}=I(re("supervisors",{match:e,limit:Q0}),je),n=t?.supervisors.filter(kl)??[];return n.length>0&&l`<${Q} tone="warn">
		<b>${D(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Ni).map(o=>l`<p>
			${kl(o)}:${" "}
			<a href=${O("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Ni&&l`<p>And ${M(n.length-Ni)} more.</p>`}
	<//>`}function X0({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=j(t);Te(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=fp(e),p=kl(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:m})=>r(m.open)}>
		<summary>
			<span class="aside">${f.filter(({job:m})=>m).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${p&&l`<${ae} tone=${p==="Short of memory"?"warn":"bad"}>${p}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${Q} tone="bad">
				<b>No node has heard of it for ${lt(e.heard_at)}.</b> ${rp(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(m=>l`
				<${e_} key=${m.name} command=${m} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function e_(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${vl} queues=${n} /></div>
			<span class="aside">${lp(e.command)}</span>
		</header>
		${s&&l`<${Q} tone="bad">
			<b>It keeps crashing.</b> ${Ei(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${Q} tone="warn">${ap(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Ei(e.command)}</p>`}
		${a.length>0&&l`<${t_} ...${e} />`}
	</div>`}function t_({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${lt(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>ip(s,t)},{title:"Job",cell:s=>l`<${n_} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&lt(s.since)}];return l`<${ye} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function n_({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Ge(e)}>${e.name?l`<${mt} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${D(t-1,"more job")}`}
		</p>
		<${Cn} of=${n(e)} running />`}function pp({params:e,overview:t}){let n=I("nodes",ge),o=n.data?.nodes,s=op(o?.find(p=>p.self)?.report),r=jr(t.jobs.reserved>0),a=Gn(e),i=cp(e),c=Bo(t)>0||i.seen||!!e.match,f=c?o?.filter(p=>!o_(p)):o;
return l`<${he} title="Workers">
			${c&&l`
				<${Tt} label="Find a remote worker" page=${["from",xl]} value=${e.match} />
			`}
			${s.length>0&&l`<${Qn} range=${a} />`}
		<//>
		${o&&l`<${tp} nodes=${o} />`}
		<${up} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${Rm} params=${e} progressOf=${r} />`}
		${!o&&l`<${te} of=${n} />`}
		${f?.map(p=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Bn(p)}</h2>`}
			${p.self&&s.length>0&&l`<${sp} scaling=${s} range=${a} />`}
			<${s_} key=${p.id} node=${p} withRemote=${c} progressOf=${r} />
		`)}`}var o_=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function s_({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${Q} tone=${e.up?"warn":"b\
ad"}>
			${e.up?me(e.error):`Node ${Bn(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(dp),a=s.filter(c=>!dp(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${ee} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${mp} workers=${r} progressOf=${n} />
		<${c_} report=${o} />
		<${mp} workers=${a} progressOf=${n} />
		<${ep} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${hp} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var dp=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function mp({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${l_} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var r_=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function hp({label:e,list:t,progressOf:n}){return l`<${ye} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||de},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Ge(r)}>
						${r.name?l`<${mt} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ae} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Cn} of=${n(r)} running />`:l`<span class="muted">${r_.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&lt(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${O("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function l_({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ae} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Os(e)?` \xB7 ${$p(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${a_} worker=${e} /></div>
		<${hp} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ce} at=${e.last_error_at} />: ${Yt(e.last_error)}</p>
			</footer>
		`}
	<//>`}function a_({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${O("schedule",{name:e})}>Its runs</a>`:
l`<${vl} queues=${n} />`}var $p=e=>Os(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,i_=e=>Os(e)?e.current_processes:e.processes;function c_({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${i_(r)}`},o.some(Os)&&{title:"Processes",style:"number w7 small",cell:$p},{title:"Waiting",style:"number w6",cell:r=>M(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>M(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?de:M(r)}];return o.length>0&&l`<${L}>
		<${ye} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var u_=new Map([["",[Bm,""]],["pages",[Sm,"pages","route"]],["queues",[Yd,"queues"]],["queue",[Xd,"queues","name"]],["jobs",[am,"jobs"]],["job",[Ku,"jobs","queue","id","step"]],["names",[bm,"names"]],
["name",[_m,"names","name","queue"]],["batches",[su,"batches"]],["schedules",[Km,"schedules"]],["schedule",[Ym,"schedules","name"]],["scheduled-task",[Dm,"schedules","id"]],["locks",[fm,"locks"]],["wo\
rkers",[pp,"workers"]],["channels",[au,"channels"]],["cluster",[ru,"cluster"]]]);function f_(){let e=Bc(),[t,n]=j({}),o=pe(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await ca()})}catch(r){
let a=rt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Se)}o.current=!1}}return Te(()=>{s(),To.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Rr()||e.view==="sign-in"?l`<${Zm} address=${e} onDone=${s} />`:l`<${d_} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${te} of=${t} /></main>`}function d_({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=I("overview",ge),{data:r,problem:a}=s;Te(()=>r&&jc(r.at),[r]),Jc(),p_();let[i,c,...f]=u_.get(n)??[h_,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),h=Uc(e,p),m=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${m_} key=${p}>
			<${Xm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${te} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${eu} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${Q} tone="bad">
					<b>${me(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&l`<${Q} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${Zc} />`}function m_({children:e}){let[t]=Lc(n=>reportError(n));return t?l`<${Q} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function p_(){Et(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),ro(O("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function h_(){return l`<${he} title="Not found" />
		<${L}><${ee} title="No view has this address">Begin at <a href=${O("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Sc(l`<${f_} />`,document.body);
